package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Suggestions for misspelled words.
final class SpellingTest {

    @ParameterizedTest
    @CsvSource({
        "port,port,0",
        "prt,port,1",
        "porrt,port,1",
        "part,port,1",
        "opt,port,2",
        "'',port,4",
        "port,'',4",
        "kitten,sitting,3",
        "flaw,lawn,2"
    })
    void countsTheLettersToChange(String from, String to, int distance) {
        assertThat(Spelling.distance(from, to)).isEqualTo(distance);
    }

    @ParameterizedTest
    @CsvSource({"dta-dir,data-dir", "DATA_DIR,data-dir", "rcp-port,rpc-port", "log.dirs,", "rack,"})
    void suggestsOnlyASimilarWord(String typed, String meant) {
        assertThat(Spelling.suggestion(typed, List.of("data-dir", "rpc-port", "raft-port")))
                .isEqualTo(Optional.ofNullable(meant));
    }

    @Test
    void prefersTheNearerOfTwoNearWords() {
        assertThat(Spelling.within(2, "RAF_PORT", List.of("RPC_PORT", "RAFT_PORT")))
                .contains("RAFT_PORT");
    }

    @Test
    void takesNoVariableOfTheLauncherForATypoOfTheZone() {
        Map<String, String> launcher = Map.of("PROGLOG_HOME", "/opt", "PROGLOG_MINE", "classes");

        assertThat(Configuration.withoutFile(Map.of(), launcher).text(Setting.ZONE)).isEmpty();
        assertThat(Spelling.within(2, "PROGLOG_ZONES", List.of("PROGLOG_ZONE"))).isPresent();
    }

    @Test
    void ignoresCase() {
        List<String> known = List.of("data-dir", "rpc-port", "raft-port");

        assertThat(Spelling.suggestion("RAFTPORT", known)).contains("raft-port");
        assertThat(Spelling.suggestion("datadir", known)).contains("data-dir");
    }

    @ParameterizedTest
    @CsvSource({
        "ls, ls, ls",
        "ls, lsx,",
        "lsx, ls,",
        "'-', '_',",
        "lis, listing, listing",
        "lsx, lst, lst",
        "abcdeXX, abcdefg,",
        "abcdefXX, abcdefgh, abcdefgh",
        "abcdeXXX, abcdefgh,",
        "form, fork format from, from",
        "form, fork format, format",
        "form, formats format, format"
    })
    void prefersSwappedLettersThenABeginningThenFewChanges(
            String typed, String known, String meant) {
        assertThat(Spelling.suggestion(typed, List.of(known.split(" "))))
                .isEqualTo(Optional.ofNullable(meant));
    }

    @Test
    void findsTheNearestOfSeveralNearWords() {
        assertThat(Spelling.within(1, "RAFT_PORT", List.of("RAFT_PORTS", "RAFT_PORT")))
                .contains("RAFT_PORT");
    }
}
