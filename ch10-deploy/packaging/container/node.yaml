# Default settings of a node in a container. The environment, arguments or another file override them.
data-dir: /var/lib/proglog/data
bind-addr: 0.0.0.0
acl-model-file: /opt/proglog/acl/model.conf
acl-policy-file: /opt/proglog/acl/policy.csv
server-tls-cert-file: /etc/proglog/certs/server.pem
server-tls-key-file: /etc/proglog/certs/server-key.pem
server-tls-ca-file: /etc/proglog/certs/ca.pem
peer-tls-cert-file: /etc/proglog/certs/peer.pem
peer-tls-key-file: /etc/proglog/certs/peer-key.pem
peer-tls-ca-file: /etc/proglog/certs/ca.pem
