// Aborts and commits transactions, and reads the committed records, with kafkajs. Its argument is kcat.conf.
const { readFileSync } = require('node:fs');
const { Kafka, logLevel, Partitioners } = require('kafkajs');

const topic = 'node-transactions';

/** @param {string} file */
async function main(file) {
  /** @type {Record<string, string>} */
  const given = Object.fromEntries(readFileSync(file, 'utf8').split('\n').map((line) => line.split('=')));
  const kafka = new Kafka({
    brokers: given['bootstrap.servers'].split(','),
    ssl: {
      ca: readFileSync(given['ssl.ca.location']),
      cert: readFileSync(given['ssl.certificate.location']),
      key: readFileSync(given['ssl.key.location']),
    },
    connectionTimeout: 30_000, // its second is too short for a busy machine
    logLevel: logLevel.WARN,
  });
  const admin = kafka.admin();
  const producer = kafka.producer({ transactionalId: topic, maxInFlightRequests: 1, idempotent: true, createPartitioner: Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 200 });
  const clients = [admin, producer, consumer];
  await Promise.all(clients.map((client) => client.connect()));
  for (const value of ['aborted', 'pen', 'aborted', 'ink']) {
    const transaction = await producer.transaction();
    const [{ baseOffset }] = await transaction.send({ topic, messages: [{ value }] });
    const partitions = [{ partition: 0, offset: String(Number(baseOffset) + 1) }];
    await transaction.sendOffsets({ consumerGroupId: 'node-copier', topics: [{ topic, partitions }] });
    await (value === 'aborted' ? transaction.abort() : transaction.commit());
  }
  await consumer.subscribe({ topic, fromBeginning: true });
  await new Promise((done) => {
    consumer.run({
      eachMessage: async ({ message }) => {
        console.log(`${message.value}`);
        if (`${message.value}` === 'ink') done(undefined);
      },
    });
  });
  const [{ partitions }] = await admin.fetchOffsets({ groupId: 'node-copier' });
  console.log(`committed ${partitions[0].offset}`);
  await Promise.all(clients.map((client) => client.disconnect()));
}

main(process.argv[2]);
