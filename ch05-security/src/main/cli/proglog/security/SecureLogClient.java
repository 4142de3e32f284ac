package proglog.security;

import proglog.grpc.LogClient;
import proglog.grpc.Terminal;
import proglog.grpc.WaitNotice;

/// `proglog produce|consume|offsets|health` for the servers of chapter 4 and, with `--certs`, of
/// the later chapters.
public final class SecureLogClient {

    private SecureLogClient() {}

    /// Runs the command line and ends the process with its exit code.
    public static void main(String... arguments) {
        System.exit(
                WaitNotice.during(() ->
                        LogClient.commandLine(SecureChannelOptions::new, Terminal.system())
                                .execute(arguments)));
    }
}
