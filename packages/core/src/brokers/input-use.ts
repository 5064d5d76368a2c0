/** What a broker cannot know about an input. */
export interface InputUse {
  /** Whether its events are only recorded, so that missing or repeating one changes no outcome. */
  isOnlyObserved(): Promise<boolean>;
  /** Whether an earlier worker has read it. */
  readonly hasRunBefore?: () => Promise<boolean>;
}
