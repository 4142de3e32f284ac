package proglog.cli.node;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import proglog.HostPort;
import proglog.agent.Setting;

/// The settings of a node that has a machine to itself. Immutable.
///
/// @param given those that the user has chosen
/// @param folder where the node keeps everything
record HostSettings(Map<Setting, String> given, Path folder) {

    private static final List<Setting> FILES =
            List.of(
                    Setting.DATA_DIR,
                    Setting.ACL_MODEL_FILE,
                    Setting.ACL_POLICY_FILE,
                    Setting.SERVER_TLS_CERT_FILE,
                    Setting.SERVER_TLS_KEY_FILE,
                    Setting.SERVER_TLS_CA_FILE,
                    Setting.PEER_TLS_CERT_FILE,
                    Setting.PEER_TLS_KEY_FILE,
                    Setting.PEER_TLS_CA_FILE);

    /// What is given, and what it leaves open: absolute paths in the directory, the name of this
    /// machine, all its addresses to listen on. A node that joins no other bootstraps a cluster.
    Map<Setting, String> all() {
        Map<Setting, String> all = new EnumMap<>(Setting.class);
        all.putAll(given);
        all.putIfAbsent(Setting.NODE_NAME, machine());
        boolean joins = all.containsKey(Setting.START_JOIN_ADDRS);
        all.putIfAbsent(Setting.BOOTSTRAP, String.valueOf(!joins));
        if (all.containsKey(Setting.ADVERTISE_ADDR)) {
            all.putIfAbsent(Setting.BIND_ADDR, "0.0.0.0");
        } else if (joins && !all.containsKey(Setting.BIND_ADDR)) {
            throw new IllegalArgumentException(
                    "--advertise-addr is missing: give the address at which other nodes"
                            + " reach this node");
        }
        all.computeIfPresent(Setting.START_JOIN_ADDRS, (_, others) -> withPorts(others));
        for (Setting file : FILES) {
            all.putIfAbsent(file, folder.resolve(file.fallback()).toString());
        }
        return all;
    }

    private static String machine() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
            return Setting.NODE_NAME.fallback();
        }
    }

    private String withPorts(String others) {
        String text =
                given.getOrDefault(Setting.GOSSIP_PORT, Setting.GOSSIP_PORT.fallback()).strip();
        if (!Setting.GOSSIP_PORT.type().accepts(text)) {
            return others; // the check of all settings names the mistake
        }
        int port = Integer.parseInt(text);
        return Arrays.stream(others.split(",", -1))
                .map(String::strip)
                .map(other -> isHost(other) ? new HostPort(other, port).toString() : other)
                .collect(Collectors.joining(","));
    }

    // Neither dns:///name:port, nor host:port, nor nothing.
    private static boolean isHost(String text) {
        return !text.isEmpty() && !text.contains("/") && HostPort.find(text).isEmpty();
    }
}
