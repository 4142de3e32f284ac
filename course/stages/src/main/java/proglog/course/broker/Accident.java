package proglog.course.broker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What goes wrong in one run of a scene. Immutable.
///
/// @param number which of the requests that reach a leader it strikes, from 1; or a storm's seed
/// @param moment after which later request a late copy arrives; 0 for after each
record Accident(Blow kind, int number, int moment) {

    static final Accident NONE = new Accident(Blow.CALM, 0, 0);

    /// The opposite of [#words].
    static Optional<Accident> parse(List<String> words) {
        if (!String.join(" ", words).matches("[a-z]+( \\d{1,9}){0,2}")) {
            return Optional.empty();
        }
        return Stream.of(Blow.values())
                .filter(kind -> kind.word().equals(words.getFirst()))
                .findFirst()
                .map(kind -> new Accident(kind, numberAt(words, 1), numberAt(words, 2)));
    }

    private static int numberAt(List<String> words, int place) {
        return place < words.size() ? Integer.parseInt(words.get(place)) : 0;
    }

    /// `late 3 2`
    String words() {
        return kind.word() + (number > 0 ? " " + number : "") + (moment > 0 ? " " + moment : "");
    }
}
