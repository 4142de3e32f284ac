package proglog.course.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Makes an [Accident] happen, and notes which others this run would allow. Not thread-safe.
final class Nemesis {

    /// Longer than a session, and than a transaction with its markers.
    static final int PAUSE_TICKS = 270;

    static final int MOST_COPIES = 50;

    private static final int DOWN_TICKS = 50;
    private static final int STORM_TICKS = 400;
    private static final int MOST_BLOWS = 8;
    private static final int MOST_ALIKE = 2; // so that a loop adds no accidents without end

    private final Simulation world;
    private final Accident accident;
    private final List<Blow> kinds;
    private final Consumer<String> story;
    private final List<Accident> possible = new ArrayList<>();
    private final Map<String, Integer> alike = new HashMap<>();
    private final Map<Packet.Request, Runnable> onceApplied = new HashMap<>();
    private Runnable afterEach = () -> {};
    private String summary = "";
    private boolean isActive;
    private int requests;
    private int copies;
    private int blows;
    private long calmTick;

    Nemesis(Simulation world, Accident accident, List<Blow> kinds, Consumer<String> story) {
        this.world = world;
        this.accident = accident;
        this.kinds = kinds;
        this.story = story;
    }

    void begin() {
        isActive = true;
        world.lose(packet -> packet instanceof Packet.Request request && holdsBack(request));
        world.listen((request, _) ->
                Optional.ofNullable(onceApplied.remove(request))
                        .ifPresent(blow -> world.afterMillis(0, blow)));
        if (accident.kind() == Blow.STORM) {
            story.accept(
                    "A storm begins: messages are lost, repeated and delayed, and disks are slow.");
            world.hardware.worsen();
            world.afterTicks(STORM_TICKS, this::end);
        }
    }

    void end() {
        if (isActive && accident.kind() == Blow.STORM) {
            story.accept("The storm ends.");
            world.hardware.heal();
            later(0, () -> {});
        }
        isActive = false;
    }

    /// The tick from which nothing is down, paused or cut off, as far as is known now.
    long calmTick() {
        return calmTick;
    }

    List<Accident> possible() {
        return possible;
    }

    /// The run's one accident in a sentence, or nothing.
    String summary() {
        return accident.kind() == Blow.STORM ? "" : summary;
    }

    private boolean holdsBack(Packet.Request request) {
        if (!isActive
                || request.from().equals(Run.AUDITOR)
                || world.leader(request.log())
                        .filter(leader -> leader.node().equals(request.to()))
                        .isEmpty()) {
            return false;
        }
        requests++;
        onceApplied.putIfAbsent(request, afterEach);
        if (accident.kind() == Blow.CALM) {
            survey(request);
            return false;
        }
        return accident.kind() == Blow.STORM
                ? rage(request)
                : requests == accident.number() && strike(accident.kind(), request);
    }

    private void survey(Packet.Request request) {
        String shape =
                request.from() + request.log() + world.shown(request.body()).replaceAll("\\d+", "");
        if (alike.merge(shape, 1, Integer::sum) <= MOST_ALIKE) {
            kinds.stream()
                    .filter(kind -> kind.canStrike(world.sender(request)))
                    .forEach(kind -> possible.add(new Accident(kind, requests, 0)));
        }
    }

    private boolean rage(Packet.Request request) {
        if (blows == MOST_BLOWS || world.random.nextInt(6) > 0) {
            return false;
        }
        blows++;
        boolean mayCrash = kinds.contains(Blow.CRASH) || kinds.size() == 1;
        List<Blow> some =
                Stream.of(Blow.values())
                        .filter(kind ->
                                kind.canStrike(world.sender(request))
                                        && (mayCrash || kind != Blow.CRASH))
                        .toList();
        int choice = world.random.nextInt(some.size() + 2);
        if (choice < some.size()) {
            return strike(some.get(choice), request);
        }
        if (choice == some.size()) {
            cutOff(request.to());
        } else {
            world.afterMillis(
                    world.random.nextInt(10),
                    () -> {
                        story.accept("The power fails on all nodes.");
                        world.first.nodes().forEach(this::crash);
                    });
        }
        return false;
    }

    private void cutOff(String node) {
        story.accept(
                "`%s` is cut off from the other nodes for %s ticks.".formatted(node, DOWN_TICKS));
        world.lose(
                packet ->
                        packet instanceof Packet.Peer
                                && (packet.from().equals(node) || packet.to().equals(node)),
                DOWN_TICKS);
        later(DOWN_TICKS, () -> {});
    }

    /// Returns whether the request is held back.
    private boolean strike(Blow kind, Packet.Request request) {
        Program sender = world.sender(request);
        switch (kind) {
            case LOST -> instead(request, "the response is lost", () -> {});
            case FAILOVER ->
                    instead(
                            request,
                            "its leader `%s` crashes".formatted(request.to()),
                            () -> crash(request.to()));
            case CRASH -> {
                if (sender.isOnANode()) {
                    instead(
                            request,
                            "the node `%s` crashes".formatted(request.from()),
                            () -> crash(request.from()));
                } else {
                    instead(request, sender.name() + " crashes", sender::crash);
                }
            }
            case PAUSE ->
                    instead(
                            request,
                            "the sender misses the response and pauses for %s ticks"
                                    .formatted(PAUSE_TICKS),
                            () -> pause(sender));
            case DELAY -> {
                tell(
                        "%s pauses for %s ticks, with a request on its way."
                                .formatted(sender.name(), PAUSE_TICKS));
                pause(sender);
                later(PAUSE_TICKS - 1, () -> arriveLate(request, ""));
            }
            case LATE -> repeat(request);
            case CALM, STORM -> throw new IllegalArgumentException(kind + " strikes no request");
        }
        return kind == Blow.DELAY;
    }

    // The blow comes in the place of the response.
    private void instead(Packet.Request request, String words, Runnable blow) {
        onceApplied.put(
                request,
                () -> {
                    world.lose(
                            packet ->
                                    packet instanceof Packet.Response response
                                            && response.call() == request.call()
                                            && response.program().equals(request.program()),
                            Network.CALL_TICKS);
                    tell(
                            "`%s` applies %s, and %s."
                                    .formatted(request.log(), called(request), words));
                    blow.run();
                });
    }

    private void repeat(Packet.Request request) {
        Runnable copy = () -> arriveLate(request, "a copy of ");
        if (accident.kind() == Blow.STORM) {
            later(1 + world.random.nextInt(DOWN_TICKS), copy);
            return;
        }
        afterEach =
                () -> {
                    copies++;
                    if (accident.moment() == 0
                            ? copies <= MOST_COPIES
                            : copies == accident.moment()) {
                        copy.run();
                    }
                };
    }

    private void arriveLate(Packet.Request request, String copy) {
        world.leader(request.log())
                .ifPresent(leader -> {
                    tell(
                            "A late request reaches `%s`: %s%s."
                                    .formatted(request.log(), copy, called(request)));
                    world.deliver(request.redirected(leader.node()));
                });
    }

    /// The node starts again after some time.
    void crash(String node) {
        world.crashNode(node);
        later(DOWN_TICKS, () -> world.startNode(node));
    }

    private void pause(Program program) {
        program.pause(PAUSE_TICKS);
        later(PAUSE_TICKS, () -> story.accept(program.name() + " wakes up."));
    }

    private void later(int ticks, Runnable action) {
        calmTick = Math.max(calmTick, world.now() + ticks + 1);
        world.afterTicks(ticks, action);
    }

    private String called(Packet.Request request) {
        return world.shown(request.body()) + " from " + world.sender(request).name();
    }

    private void tell(String sentence) {
        summary = sentence;
        story.accept(sentence);
    }
}
