// Sends a record with kafka-ts to a topic that does not exist yet. Its argument is a broker's address.
const { createKafkaClient } = require('kafka-ts');

/** @param {string} address */
async function main(address) {
  const [host, port] = address.split(':');
  const kafka = createKafkaClient({ clientId: 'shop', bootstrapServers: [{ host, port: Number(port) }] });
  const producer = kafka.createProducer({ allowTopicAutoCreation: true });
  await producer.send([{ topic: 'first-send', key: '4711', value: 'pen' }]);
  await producer.close();
  console.log('sent');
}

main(process.argv[2]);
