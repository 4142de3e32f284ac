package mylog.broker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import proglog.course.broker.Assignment;
import proglog.course.broker.Broker;
import proglog.course.broker.Network;
import proglog.course.broker.Outcome;

/// A coordinator that looks at all timeouts before each request.
final class Office extends Sessions {

    record Due(int number, boolean commits, Set<String> partitions) {}

    private static final class Team {
        final Map<String, Long> heard = new LinkedHashMap<>();
        final Map<String, List<String>> shares = new LinkedHashMap<>();
        List<String> partitions;
        long generation = 1000;

        void rebalance() {
            generation += 10;
            shares.keySet().retainAll(heard.keySet());
            heard.keySet().forEach(member -> shares.putIfAbsent(member, new ArrayList<>()));
            List<String> free = new ArrayList<>(partitions);
            for (List<String> share : shares.values()) {
                while (share.size() > partitions.size() / shares.size()) {
                    share.removeFirst();
                }
                free.removeAll(share);
            }
            for (String partition : free) {
                shares.values().stream()
                        .min(Comparator.comparing(List::size))
                        .ifPresent(share -> share.add(partition));
            }
        }
    }

    private static final class Deal {
        final Set<String> partitions = new TreeSet<>();
        final List<Call> positions = new ArrayList<>();
        String name;
        int epoch;
        long since;
        Boolean commits;
    }

    private final Map<List<String>, Long> positions = new HashMap<>();
    private final Map<String, Team> teams = new HashMap<>();
    private final Map<String, Integer> epochs = new HashMap<>();
    private final List<Deal> deals = new ArrayList<>();

    @Override
    Object serve(Call call, long now) {
        expire(now);
        return switch (call.verb()) {
            case "position" -> positions.getOrDefault(call.words(), 0L);
            case "store" -> store(call.at(0), call);
            case "beat" -> beat(call, now);
            case "commit" -> isCurrent(call) && store(call.<Assignment>at(0).group(), call);
            case "epoch" -> epochs.merge(call.at(0), 1, Integer::sum);
            case "begin" -> begin(call, now);
            case "enlist" -> deal(call).commits == null && deal(call).partitions.add(call.at(0));
            case "advance" -> deal(call).positions.add(call);
            case "end" -> end(deal(call), call.at(0));
            case "marked" -> deal(call).partitions.remove(call.<String>at(0));
            default -> due();
        };
    }

    private void expire(long now) {
        for (Team team : teams.values()) {
            if (team.heard.values().removeIf(last -> last + Broker.SESSION_TICKS < now)) {
                team.rebalance();
            }
        }
        for (Deal deal : deals) {
            if (isFenced(deal) || now >= deal.since + Broker.TRANSACTION_TICKS) {
                end(deal, false);
            }
        }
    }

    private boolean store(String group, Call call) {
        positions.merge(List.of(group, call.at(1)), call.at(2), Math::max);
        return true;
    }

    private boolean isCurrent(Call call) {
        Assignment assignment = call.at(0);
        return teams.get(assignment.group()).generation == assignment.generation();
    }

    private Assignment beat(Call call, long now) {
        Team team = teams.computeIfAbsent(call.at(0), _ -> new Team());
        team.partitions = call.at(1);
        if (team.heard.put(call.client(), now) == null) {
            team.rebalance();
        }
        return new Assignment(call.at(0), team.generation, team.shares.get(call.client()));
    }

    private int begin(Call call, long now) {
        Deal deal = new Deal();
        deal.name = call.at(0);
        deal.epoch = call.at(1);
        deal.since = now;
        deals.add(deal);
        return deals.size() - 1;
    }

    private Deal deal(Call call) {
        return deals.get((Integer) call.words().getLast());
    }

    private boolean isFenced(Deal deal) {
        return deal.epoch != epochs.get(deal.name);
    }

    private Outcome end(Deal deal, boolean commits) {
        if (deal.commits == null) {
            deal.commits = commits && deal.positions.stream().allMatch(this::isCurrent);
            if (deal.commits) {
                deal.positions.forEach(call -> store(call.<Assignment>at(0).group(), call));
            }
        }
        return deal.commits ? Outcome.COMMITTED : isFenced(deal) ? Outcome.FENCED : Outcome.ABORTED;
    }

    private List<Due> due() {
        List<Due> due = new ArrayList<>();
        for (int number = 0; number < deals.size(); number++) {
            Deal deal = deals.get(number);
            if (deal.commits != null && !deal.partitions.isEmpty()) {
                due.add(new Due(number, deal.commits, new TreeSet<>(deal.partitions)));
            }
        }
        return due;
    }

    @Override
    public void lead(Network network) {
        MyClient client = new MyClient(network);
        while (true) {
            for (Due due : client.<List<Due>>ask("due")) {
                for (String partition : due.partitions()) {
                    client.call(partition, "mark", due.number(), due.commits());
                    client.ask("marked", partition, due.number());
                }
            }
            network.sleep(10);
        }
    }
}
