# The settings of this machine's node: proglog config --config-file /etc/proglog/proglog.yaml prints all of them.
# After a change: systemctl restart proglog

data-dir: /var/lib/proglog/data

# The first node starts a cluster, and the others have `bootstrap: false`. Each node of a cluster, also the first, has the
# gossip addresses of the others in start-join-addrs.
bootstrap: true

# Only programs on this machine reach the node until it listens on an address of the network.
bind-addr: 127.0.0.1

# The console and the metrics need a client certificate or a token, also on this machine.
#admin-token-file: /etc/proglog/certs/console-token
#metrics-token-file: /etc/proglog/certs/metrics-token

acl-model-file: /etc/proglog/acl/model.conf
acl-policy-file: /etc/proglog/acl/policy.csv
server-tls-cert-file: /etc/proglog/certs/server.pem
server-tls-key-file: /etc/proglog/certs/server-key.pem
server-tls-ca-file: /etc/proglog/certs/ca.pem
peer-tls-cert-file: /etc/proglog/certs/peer.pem
peer-tls-key-file: /etc/proglog/certs/peer-key.pem
peer-tls-ca-file: /etc/proglog/certs/ca.pem
