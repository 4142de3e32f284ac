// Writes a record and reads it in a group, with @platformatic/kafka, which lacks the older versions
// of requests. Its argument is a broker's address.

/** @param {string} address */
async function main(address) {
  const { Admin, Consumer, Producer, stringDeserializers, stringSerializers } = await import(require.resolve('@platformatic/kafka'));
  const common = { clientId: 'shop', bootstrapBrokers: [address] };
  const admin = new Admin(common);
  const producer = new Producer({ ...common, serializers: stringSerializers });
  const consumer = new Consumer({ ...common, groupId: 'newest', deserializers: stringDeserializers, maxWaitTime: 200 });
  await admin.createTopics({ topics: ['newest'], partitions: 1, replicas: 1 });
  await producer.send({ messages: [{ topic: 'newest', value: 'pen' }] });
  for await (const record of await consumer.consume({ topics: ['newest'], mode: 'earliest', autocommit: false })) {
    await record.commit();
    const offsets = await consumer.listCommittedOffsets({ topics: [{ topic: 'newest', partitions: [0] }] });
    console.log(`${record.value}\ncommitted ${offsets.get('newest')[0]}`);
    break;
  }
  await Promise.all([admin.close(), producer.close(), consumer.close(true)]);
}

main(process.argv[2]);
