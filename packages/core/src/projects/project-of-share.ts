import { type DividingBroker, FOR_SHARE, type ShareReading } from "../brokers/share-reading.ts";
import { isFirstShare, type Share } from "../kernel/share.ts";
import type { Project } from "./define-project.ts";
import { fromName, type IntakeDefinition } from "./intake.ts";

/**
 * The part of a project that a database runs. Only the first share has its schedules, so that each occurrence runs once and
 * sees the previous run, and its dead-letter sources, so that a message that fails again joins its dead letter.
 */
export function projectOfShare(project: Project, share: Share | undefined): Project {
  return isFirstShare(share) ? project : { ...project, schedules: [], deadLetterSources: [] };
}

/** A project's intakes as a share runs them: one on Kafka reads only the share's partitions. */
export function intakesOfShare(
  { intakes = [] }: Pick<Project, "intakes">,
  share: Share | undefined,
  keepPartitions: ShareReading["keepPartitions"] = async (_topic, partitions) => partitions,
): readonly IntakeDefinition[] {
  if (share === undefined || share.count === 1) return intakes;
  return intakes.map((intake) => {
    const broker: DividingBroker = intake.broker;
    return { ...intake, broker: broker[FOR_SHARE]?.({ share, keepPartitions }) ?? broker };
  });
}

/** A warning for each intake that cannot select a share's events. */
export function undividedIntakesOf(
  { intakes = [] }: Project,
  share: Share | undefined,
): readonly string[] {
  if (share === undefined || share.count === 1) return [];
  return intakes
    .filter(({ broker }) => !(FOR_SHARE in broker))
    .map(
      (intake) =>
        `the intake from ${fromName(intake)} on ${intake.broker.name} must receive only this share's subjects, because only Kafka's topics are divided among shares`,
    );
}
