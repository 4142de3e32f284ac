package proglog.kafka.faults;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.http.Handler;
import proglog.kafka.groups.Coordinator;
import proglog.kafka.groups.GroupControl;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.Topics;

/// The rules and the draws of one development node. Thread-safe.
public final class Faults {

    private final Predicate<String> isExempt;
    private final FaultRules rules;
    private final Occasions occasions;
    private final Optional<Draws> draws;
    private final Mentions mentions;
    private final Consequences consequences;

    public Faults(FaultConfig config, Topics topics, Coordinator coordinator) {
        TopicIds ids = new TopicIds(topics.metadata());
        GroupControl groups = new GroupControl(coordinator);
        isExempt = config.isExempt();
        rules = new FaultRules(config.report());
        occasions = new Occasions(topics.metadata(), ids, groups);
        draws = config.plan().map(plan -> new Draws(plan, occasions::in, config.report()));
        mentions = new Mentions(ids);
        consequences = new Consequences(groups, topics.transactions());
    }

    /// The handler for one connection, which passes the requests on to `apis`.
    public RequestHandler before(RequestHandler apis) {
        return new FaultyRequests(apis, isExempt, rules, draws, mentions, consequences);
    }

    /// Serves the rules, at `/faults` and below.
    public Handler route() {
        return new FaultRoute(rules);
    }

    /// Begins the draws again, with the numbers that the seed gives for `test`.
    public void beginTest(String test) {
        occasions.beginTest();
        draws.ifPresent(all -> all.begin(test));
    }

    /// Draws nothing until the next test, and waits up to `timeout` for the records that a fault
    /// delivers again. Returns the groups that have processed those only now.
    public List<String> endTest(Duration timeout) {
        return draws.map(all -> all.settle(Deadline.after(timeout))).orElse(List.of());
    }

    /// The rules that are not used up, and without rules the kinds of drawn faults.
    public List<LiveFault> live() {
        return Stream.concat(
                        rules.all().stream().filter(FaultRules.Entry::isLive).map(Faults::shown),
                        draws.stream()
                                .filter(_ -> rules.isEmpty())
                                .flatMap(all -> all.live().stream()))
                .toList();
    }

    private static LiveFault shown(FaultRules.Entry entry) {
        FaultRule rule = entry.rule();
        return new LiveFault(
                "rule " + entry.id(),
                rule.choice().words(),
                rule.choice().topic().orElse(""),
                rule.action(),
                entry.hits().get(),
                rule.times().orElse(0));
    }
}
