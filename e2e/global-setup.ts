import { createAdmin, startStack } from "./fixtures/start-stack.ts";
import { SKIPS_FIRST_START, TEST_STACK_VARIABLES, type TestStack } from "./fixtures/test-stack.ts";

/**
 * Start a dedicated local stack with the example's external services, but no traffic. Specs find it through the
 * variables that `currentTestStack` reads. Returns the teardown function.
 */
export default async function setUp(): Promise<() => Promise<void>> {
  const { stack, tearDown } = await startStack(["--no-traffic"]);
  for (const [name, variable] of Object.entries(TEST_STACK_VARIABLES))
    process.env[variable] = stack[name as keyof TestStack];
  try {
    if (SKIPS_FIRST_START) await createAdmin(stack);
  } catch (error) {
    await tearDown();
    throw error;
  }
  return tearDown;
}
