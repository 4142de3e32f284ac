package proglog.security.cli;

import proglog.grpc.cli.LogClient;
import proglog.grpc.cli.Terminal;
import proglog.grpc.cli.WaitNotice;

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
