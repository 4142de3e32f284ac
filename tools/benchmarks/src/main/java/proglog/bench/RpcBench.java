package proglog.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures the log on the network against bare RPCs and the log itself and prints the figures as
/// JSON.
@Command(
        name = "proglog bench rpc",
        sortOptions = false,
        description = {
            "Measures the log on the network, chapters 4 to 6, and prints the figures as JSON.",
            "",
            "Client and server talk over loopback and share this machine's cores: in one process"
                + " where rates and times are measured, in two where the server's memory is. Rates"
                + " are compared, in turns and in the same run, with RPCs that do nothing, with the"
                + " log without a network, or with the same calls without TLS or telemetry. Each"
                + " figure is the median of the rounds, with the smallest and the largest.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  proglog bench rpc --quick",
            "  proglog bench rpc --only produce-unary,stalled-consumer",
            "  proglog bench rpc --check > /dev/null && echo fast enough",
            "",
            "Exit code: 0; with --check 1 when a target is missed; 2 when the options are wrong or"
                    + " nothing could be measured."
        })
public final class RpcBench implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private BenchOptions options = new BenchOptions();

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Measure only this: ${COMPLETION-CANDIDATES}.",
            completionCandidates = RpcBench.Names.class)
    private List<String> only = List.of();

    /// Runs the command.
    public static void main(String[] args) {
        Logging.toStandardError();
        System.exit(new CommandLine(new RpcBench()).setExpandAtFiles(false).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        return bench().run(spec.commandLine());
    }

    Bench bench() {
        return new Bench("rpc", measurements(), options, only);
    }

    /// All of them, in the order in which they are run.
    static Map<String, Supplier<Measurement>> measurements() {
        Map<String, Supplier<Measurement>> all = new LinkedHashMap<>();
        all.put("produce-batched", BatchedProduce::new);
        all.put("produce-pipelined", PipelinedProduce::new);
        all.put("produce-unary", UnaryProduce::new);
        all.put("consume-batched", BatchedConsume::new);
        all.put("stalled-consumer", StalledConsumers::new);
        all.put("idle-streams", IdleStreams::new);
        all.put("access-list", AccessListCost::new);
        all.put("telemetry-batched", TelemetryCost::batched);
        all.put("telemetry-unary", TelemetryCost::unary);
        return all;
    }

    /// The names, for a command's help.
    static final class Names extends ArrayList<String> {
        Names() {
            super(measurements().keySet());
        }
    }
}
