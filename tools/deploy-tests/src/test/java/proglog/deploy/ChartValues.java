package proglog.deploy;

import java.nio.file.Path;
import java.util.Locale;

/// Values with which the chart is tested.
enum ChartValues {
    DEFAULT("{}"),
    EVERYTHING(
            """
            perPodService: {enabled: true, domain: log.example.com, externalDns: true, loadBalancerSourceRanges: [10.0.0.0/8]}
            serviceMonitor: {enabled: true, labels: {release: prometheus}}
            certificates: {certManager: {enabled: true, issuerRef: {name: ours}}}
            acl: {model: "a model", policy: "p, root, *, consume"}
            networkPolicy: {clients: [{namespaceSelector: {}}], monitoring: [{ipBlock: {cidr: 10.0.0.0/8}}]}
            kafka: {enabled: true, plain: {enabled: true}, usersSecretName: proglog-users}
            config: {election-timeout: 2s}
            imagePullSecrets: [{name: registry}]
            extraEnv: [{name: PROGLOG_OTLP_ENDPOINT, value: "http://collector:4318"}]
            tolerations: [{key: log, operator: Exists}]
            nodeSelector: {disk: ssd}
            priorityClassName: high
            probes: {kind: http}
            service: {type: LoadBalancer, annotations: {a: b}}
            image: {digest: "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}
            """),
    /// Numbers as text, and text as numbers.
    NUMBERS(
            """
            replicaCount: "5"
            service: {port: "8400"}
            kafka: {enabled: true, port: "9092", plain: {enabled: true, port: "9092"}}
            persistence: {size: 107374182400}
            resources: {requests: {cpu: 2, memory: 4294967296}, limits: {cpu: 2.5, memory: 4Gi}}
            probes: {startup: {failureThreshold: "9"}}
            podDisruptionBudget: {maxUnavailable: 34%}
            """),
    KIND,
    GKE,
    EKS,
    AKS;

    private final String yaml; // or nothing, for those that have a file

    ChartValues(String yaml) {
        this.yaml = yaml;
    }

    ChartValues() {
        this("");
    }

    /// A copy of the chart in `scratch`, with these values.
    Chart in(Path scratch) {
        Chart chart = Chart.in(scratch);
        return yaml.isEmpty()
                ? chart.withFile("values-" + name().toLowerCase(Locale.ROOT) + ".yaml")
                : chart.with(yaml);
    }
}
