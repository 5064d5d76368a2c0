import { afterAll, beforeAll, describe } from "vitest";
import { brokerContract } from "../../testing/contracts/brokers/broker.contract.ts";
import { deadLetterQueueContract } from "../../testing/contracts/brokers/dead-letter-queue.contract.ts";
import { isMotoMissing, startMoto } from "../../testing/fixtures/brokers/moto.ts";
import { startMotoFifoProxy } from "../../testing/fixtures/brokers/moto-fifo-proxy.ts";
import { sqsContractServer } from "../../testing/fixtures/brokers/sqs-contract-server.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import { connectSqs, sqsServiceOn } from "../../testing/fixtures/failing-services/sqs-service.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";

const isMissing = isMotoMissing();

describe.skipIf(isMissing)(`Amazon SQS on moto${skipReason(isMissing, "moto_server")}`, () => {
  let moto: Awaited<ReturnType<typeof startMoto>>;
  beforeAll(async () => {
    moto = await startMoto();
    // Warm up moto: it loads a service at its first request, which takes seconds.
    const { sqs, close } = connectSqs(moto.endpoint);
    await sqs.listQueues().finally(close);
  }, 120_000);
  afterAll(() => moto?.close());

  brokerContract({
    concurrent: true,
    async open() {
      const proxy = await startMotoFifoProxy(moto.endpoint);
      const server = connectSqs(proxy.endpoint);
      return sqsContractServer({ ...server, close: () => server.close().then(proxy.close) });
    },
  });

  // Unlike SQS, moto sets no DeadLetterQueueSourceArn, so the origin here is the only queue that redrives to the dead-letter queue.
  deadLetterQueueContract("SQS", () => sqsServiceOn(connectSqs(moto.endpoint), uniqueName()));
});
