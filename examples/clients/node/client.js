// Appends a record to partition 0 of the topic "greetings", and prints all records of that partition.
//
//   node client.js <host name:port> <directory of the certificates> <directory of protos>...
const fs = require('node:fs');
const path = require('node:path');
const grpc = require('@grpc/grpc-js');
const loader = require('@grpc/proto-loader');

const [server, certificates, ...protos] = process.argv.slice(2);
const read = (file) => fs.readFileSync(path.join(certificates, file));

const proto = loader.loadSync('logs/v1/logs.proto', {
  includeDirs: protos,
  longs: Number,
  defaults: true, // the offset 0 is not sent
});
const { Logs } = grpc.loadPackageDefinition(proto).logs.v1;
const logs = new Logs(
  server,
  grpc.credentials.createSsl(read('ca.pem'), read('root-key.pem'), read('root.pem')),
);

const partition = new grpc.Metadata();
partition.set('proglog-read-committed', 'greetings'); // partition 1 would be 'greetings:1'

logs.produce({ record: { value: Buffer.from('hello from Node') } }, partition, (error, appended) => {
  if (error) throw error;
  const records = logs.consumeStream({ offset: 0 }, partition);
  records.on('data', ({ record }) => {
    console.log(record.offset, record.value.toString());
    if (record.offset === appended.offset) {
      records.cancel(); // it would wait for the next one
      logs.close();
    }
  });
  records.on('error', (end) => {
    if (end.code !== grpc.status.CANCELLED) throw end;
  });
});
