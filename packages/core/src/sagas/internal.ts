// `@sagascope/core/internal/sagas`: the browser-safe saga functions that the console needs. This entry point is not part
// of the npm package's public API.

export { groupLabel, workLabel } from "./call-labels.ts";
export {
  hasUsedRounds,
  nextRoundText,
  ownerNameOf,
  type RoundStanding,
  roundEndText,
  roundStandingOf,
  roundText,
  stepsBetweenRounds,
  timerStartsRound,
} from "./round-standing.ts";
export {
  bypassOf,
  compensationStateLabel,
  entryActionWords,
  generatedGuardLabels,
  guardWords,
  isDrawnAsSaga,
  isStepFailure,
  isWaitTimeout,
  refusalCondition,
  roundStateLabel,
  SAGA_LANES,
  sagaCourses,
  sagaStateName,
  stepFactsOf,
} from "./saga-graph.ts";
export { type Labels, labelsOf, PAUSED_SUFFIX, resendCounterOf } from "./saga-labels.ts";
export {
  findStep,
  hasTimedOut,
  type ModelStep,
  namedStepsOf,
  type SagaModel,
  sagaModelOf,
} from "./saga-model.ts";
export {
  betweenStepsOf,
  LOOKUP_PREFIX,
  SAGA_STATES,
  serviceOfGroup,
  stepEventType,
  stepOfCompensation,
} from "./saga-names.ts";
export {
  hasAcceptedCancellation,
  hasFailedToCompensate,
  hasRolledBack,
  isStepState,
  isTerminated,
  isUndoneAfterCompletion,
  withoutListeners,
} from "./saga-state.ts";
export type { StepFacts } from "./step-facts.ts";
export type { FactName, OptionWith } from "./step-options.ts";
