package proglog.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.learn.Member.Access;
import proglog.learn.Member.Kind;

/// Merges a reader's file with today's version of it, member by member. For one thread only.
///
/// | a member that is | comes from |
/// |---|---|
/// | written, changed or added by the reader | the reader's file |
/// | blank, or as some starter had it | today's file |
/// | only in today's file | today's file; a private one only if it is used |
/// | only in an earlier starter | the reader's file, if the reader's code uses it |
///
/// Private members come back only on demand, because readers may delete them.
final class Merge {

    private final ReadersFile own;
    private final Member today;
    private final Predicate<TaskId> staysBlank;
    private final List<Choice> choices = new ArrayList<>();
    private final List<Member> replaced = new ArrayList<>();
    private final Choice root;

    /// @param usedElsewhere what the reader's code in other files refers to
    /// @param staysBlank the tasks for which today's code does not stand in
    Merge(ReadersFile own, Member today, Set<String> usedElsewhere, Predicate<TaskId> staysBlank) {
        this.own = own;
        this.today = today;
        this.staysBlank = staysBlank;
        this.root = pair(own.root(), today);
        for (boolean hasGrown = true; hasGrown; ) { // one member may use another
            hasGrown = false;
            for (Choice choice : choices) {
                if (!choice.isIncluded && isNeeded(choice, usedElsewhere)) {
                    choice.isIncluded = true;
                    hasGrown = true;
                }
            }
        }
    }

    /// One version of a member, and whether the merged file has it.
    static final class Choice {
        final Member member;
        final boolean isReaders;
        final Optional<Member> rival; // the version in the other file
        final List<Choice> members = new ArrayList<>(); // of a type that both files have
        boolean isIncluded;

        private Choice(Member member, boolean isReaders, Optional<Member> rival) {
            this.member = member;
            this.isReaders = isReaders;
            this.rival = rival;
        }

        /// The code that it brings along: a type that only one file has comes as a whole.
        Stream<Member> code() {
            return rival.isPresent() ? Stream.of(member) : member.all();
        }

        boolean isTodays() {
            return !isReaders
                    || rival.filter(one -> one.fingerprint().equals(member.fingerprint()))
                            .isPresent();
        }
    }

    private Choice pair(Member readers, Member todays) {
        boolean isReaders =
                readers.isBlank()
                        ? todays.task().filter(staysBlank).isPresent()
                        : own.isWritten(readers)
                                || readers.fingerprint().equals(todays.fingerprint());
        Choice choice =
                isReaders
                        ? new Choice(readers, true, Optional.of(todays))
                        : new Choice(todays, false, Optional.of(readers));
        if (!isReaders) {
            replaced.add(readers);
        }
        for (Member member : readers.members()) {
            choice.members.add(
                    todays.find(member)
                            .map(other -> pair(member, other))
                            .orElseGet(() -> onlyReaders(member)));
        }
        addNewMembers(choice.members, todays);
        return added(choice, true);
    }

    private Choice onlyReaders(Member member) {
        boolean isWritten =
                member.all().anyMatch(one -> own.isWritten(one) && one.task().isEmpty());
        return added(new Choice(member, true, Optional.empty()), isWritten);
    }

    // Each follows the member that precedes it in today's file.
    private void addNewMembers(List<Choice> members, Member todays) {
        boolean hasOwnConstructor =
                members.stream()
                        .anyMatch(one ->
                                one.member.kind() == Kind.CONSTRUCTOR
                                        && one.isIncluded
                                        && !one.isTodays());
        int next = 0;
        for (Member member : todays.members()) {
            int at =
                    IntStream.range(0, members.size())
                            .filter(i -> members.get(i).member.matches(member))
                            .findFirst()
                            .orElse(-1);
            if (at < 0) {
                at = next;
                boolean isIncluded =
                        member.access() != Access.PRIVATE
                                || (member.kind() == Kind.CONSTRUCTOR && !hasOwnConstructor);
                members.add(at, added(new Choice(member, false, Optional.empty()), isIncluded));
            }
            next = at + 1;
        }
    }

    private Choice added(Choice choice, boolean isIncluded) {
        choice.isIncluded = isIncluded;
        choices.add(choice);
        return choice;
    }

    private boolean isNeeded(Choice choice, Set<String> usedElsewhere) {
        Member member = choice.member;
        if (!choice.isReaders) {
            return included().anyMatch(user -> needs(user, member));
        }
        boolean isTask = member.task().isPresent();
        boolean isUsed =
                (member.access() != Access.PRIVATE && member.isAmong(usedElsewhere))
                        || included()
                                .filter(user -> isTask ? user.isReaders : !user.isTodays())
                                .flatMap(Choice::code)
                                .anyMatch(member::isUsedBy);
        return isUsed && ((isTask && !member.isBlank()) || !isSuperseded(member));
    }

    private boolean needs(Choice user, Member todays) {
        if (!user.isReaders || (user.isTodays() && user.member.task().isPresent())) {
            return user.code().anyMatch(one -> todays.isAmong(one.uses().all()));
        }
        return user.code().anyMatch(todays::isUsedBy)
                && choices.stream()
                        .noneMatch(one ->
                                one.isReaders
                                        && one.rival.isEmpty()
                                        && own.isWritten(one.member)
                                        && one.member.resembles(todays));
    }

    // Today's file has something else of that name, perhaps imported or inherited. A field that
    // today's code has stopped maintaining must not come back either: its value would be wrong.
    private boolean isSuperseded(Member earlier) {
        return today.all()
                        .anyMatch(one ->
                                (one.resembles(earlier)
                                        && own.root().all().noneMatch(one::matches)))
                || (today.all().noneMatch(one -> earlier.isAmong(one.names()))
                        && today.all().anyMatch(one -> earlier.isAmong(one.uses().direct())))
                || (earlier.kind() == Kind.FIELD && replaced.stream().anyMatch(earlier::isUsedBy));
    }

    private Stream<Choice> included() {
        return choices.stream().filter(choice -> choice.isIncluded);
    }

    /// Today's task methods that the reader's file lacks, although more than other tasks call them.
    List<Member> missingTasks() {
        return included()
                .filter(choice -> !choice.isReaders && choice.rival.isEmpty())
                .flatMap(Choice::code)
                .filter(member -> member.task().isPresent())
                .filter(member -> member.access() != Access.PRIVATE || isCalledOutsideTasks(member))
                .toList();
    }

    private boolean isCalledOutsideTasks(Member task) {
        // A call that fits several overloads may mean another one.
        return included().filter(one -> one.member.resembles(task)).count() <= 1
                && included()
                        .filter(Choice::isTodays)
                        .flatMap(Choice::code)
                        .anyMatch(user -> user.task().isEmpty() && task.isUsedBy(user));
    }

    /// The task methods that the reader wrote, and that nothing calls any more.
    List<Member> unusedTasks() {
        return choices.stream()
                .filter(choice -> choice.isReaders && !choice.isIncluded)
                .flatMap(Choice::code)
                .filter(member -> member.task().isPresent() && !member.isBlank())
                .toList();
    }

    /// Today's members, other than tasks, that give way to the reader's versions.
    List<Member> overridden() {
        return conflicts()
                .filter(choice -> choice.member.task().isEmpty())
                .flatMap(choice -> choice.rival.stream())
                .filter(member -> member.task().isEmpty())
                .toList();
    }

    /// Today's members whose compiled callers could not link to the reader's versions.
    List<Member> incompatible() {
        Set<String> hidden =
                today.all()
                        .filter(one -> one.hasMembers() && one.access() == Access.PRIVATE)
                        .flatMap(Member::all)
                        .map(Member::called)
                        .collect(Collectors.toSet());
        return conflicts()
                .flatMap(choice ->
                        choice
                                .rival
                                .filter(one -> !one.shape().equals(choice.member.shape()))
                                .stream())
                .filter(one -> one.access() != Access.PRIVATE && !hidden.contains(one.called()))
                .toList();
    }

    private Stream<Choice> conflicts() {
        return included()
                .filter(choice -> !choice.isTodays() && choice.member.kind() != Kind.IMPORT);
    }

    /// Whether the merged file differs from the reader's in more than tasks and imports.
    boolean isOutdated() {
        return choices.stream()
                .filter(one -> one.member.task().isEmpty() && one.member.kind() != Kind.IMPORT)
                .anyMatch(one -> one.isReaders != one.isIncluded);
    }

    MergedText text() {
        return MergedText.of(root);
    }
}
