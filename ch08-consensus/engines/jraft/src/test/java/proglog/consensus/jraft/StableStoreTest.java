package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;

/// A node keeps its vote across restarts.
final class StableStoreTest {

    private static final PeerId A = new PeerId("10.0.0.1", 8402);

    private final Path directory;
    private final Path file;

    StableStoreTest(@TempDir Path root) {
        this.directory = root.resolve("vote");
        this.file = directory.resolve("vote");
    }

    @Test
    void hasNotVotedAtFirst() throws IOException {
        StableStore store = StableStore.open(directory);

        assertThat(store.getTerm()).isZero();
        assertThat(store.getVotedFor().isEmpty()).isTrue();
    }

    @Test
    void remembersTermAndVote() throws IOException {
        assertThat(StableStore.open(directory).setTermAndVotedFor(7, A)).isTrue();
        StableStore store = StableStore.open(directory);
        assertThat(store.getTerm()).isEqualTo(7);
        assertThat(store.getVotedFor()).isEqualTo(A);

        assertThat(store.setTerm(8)).isTrue();
        assertThat(store.setVotedFor(PeerId.emptyPeer())).isTrue();

        store = StableStore.open(directory);
        assertThat(store.getTerm()).isEqualTo(8);
        assertThat(store.getVotedFor().isEmpty()).isTrue();
    }

    @Test
    void keepsTheOldVoteAfterAnInterruptedWrite() throws IOException {
        StableStore.open(directory).setTermAndVotedFor(7, A);
        Files.write(directory.resolve("vote.tmp"), new byte[] {1, 2, 3});

        assertThat(StableStore.open(directory).getTerm()).isEqualTo(7);
    }

    @Test
    void refusesAFileWithAMissingOrChangedByte() throws IOException {
        StableStore.open(directory).setTermAndVotedFor(7, A);
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] torn = Arrays.copyOf(whole, i);
            Files.write(file, torn);
            assertThatThrownBy(() -> StableStore.open(directory))
                    .isInstanceOf(CorruptLogException.class)
                    .hasMessageContaining(file + ": expected a vote");
            byte[] changed = whole.clone();
            changed[i] ^= 0x10;
            Files.write(file, changed);
            assertThatThrownBy(() -> StableStore.open(directory))
                    .isInstanceOfAny(CorruptLogException.class, LogUnavailableException.class);
        }
    }

    @Test
    void failsIfTheVoteCannotBeStored() throws IOException {
        StableStore store = StableStore.open(directory);
        store.setTermAndVotedFor(7, PeerId.emptyPeer());
        Files.createDirectory(directory.resolve("vote.tmp")); // nothing can be written there

        assertThatThrownBy(() -> store.setVotedFor(A))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("could not be stored in " + file);

        assertThat(store.getVotedFor().isEmpty()).isTrue();
        Files.delete(directory.resolve("vote.tmp"));
        assertThatThrownBy(() -> store.setVotedFor(A))
                .hasMessageContaining("an earlier vote could not be stored");
        assertThat(StableStore.open(directory).getVotedFor().isEmpty()).isTrue();
    }

    @Test
    void writesAVoteIntoReservedSpaceAndReservesSpaceForTheNext() throws IOException {
        StableStore store = StableStore.open(directory);
        Path room = directory.resolve("vote.room");
        Path reserved = Files.createLink(directory.resolve("reserved"), room);

        store.setTerm(7);

        assertThat(Files.isSameFile(file, reserved)).isTrue();
        assertThat(room).isNotEmptyFile();
    }

    // On a full disk, another writer would take a block that becomes free.
    @Test
    void takesTurnsBetweenTheTwoBlocksThatItHasReservedAtFirst() throws IOException {
        var _ = StableStore.open(directory);
        List<Path> blocks =
                List.of(
                        Files.createLink(directory.resolve("even"), directory.resolve("vote.room")),
                        Files.createLink(directory.resolve("odd"), directory.resolve("vote.old")));
        assertThat(blocks).allSatisfy(block -> assertThat(block).isNotEmptyFile());

        for (int term = 0; term < 4; term++) {
            PeerId candidate = term % 2 == 0 ? A : PeerId.emptyPeer(); // each of another length
            StableStore.open(directory).setTermAndVotedFor(term, candidate);

            assertThat(Files.isSameFile(file, blocks.get(term % 2))).isTrue();
            assertThat(StableStore.open(directory).getTerm()).isEqualTo(term);
        }
    }

    @Test
    void neverWritesIntoTheVoteThatACrashHasLeftUnderTwoNames() throws IOException {
        StableStore.open(directory).setTerm(7);
        Path aside = Files.move(directory.resolve("vote.room"), directory.resolve("vote.tmp"));
        Path reserved = Files.createLink(directory.resolve("reserved"), aside);
        Files.createLink(directory.resolve("vote.old"), file);

        StableStore store = StableStore.open(directory);
        assertThat(store.getTerm()).isEqualTo(7);
        store.setTermAndVotedFor(8, A);

        assertThat(Files.isSameFile(file, reserved)).isTrue();
        assertThat(Vote.decode(Files.readAllBytes(directory.resolve("vote.room")), file).term())
                .isEqualTo(7);
    }

    @Test
    void overwritesAVoteOfTheSameLengthAndKeepsItsRoom() throws IOException {
        StableStore store = StableStore.open(directory);
        store.setTermAndVotedFor(7, A);
        Path block = Files.createLink(directory.resolve("block"), file);

        store.setTermAndVotedFor(8, new PeerId("10.0.0.2", 8402));

        assertThat(Files.isSameFile(file, block)).isTrue();
        assertThat(StableStore.open(directory).getVotedFor().getIp()).isEqualTo("10.0.0.2");
        assertThat(directory.toFile().list()).containsOnly("vote", "vote.room", "block");
    }

    @Test
    void aBornNodeHasSpentItsVoteInTermOneUntilItStoresAnother() throws IOException {
        StableStore.createBorn(Files.createDirectory(directory), () -> {});

        for (int start = 0; start < 2; start++) {
            StableStore store = StableStore.open(directory);
            assertThat(store.getTerm()).isEqualTo(1);
            assertThat(store.getVotedFor().isEmpty()).isFalse();
            assertThat(file).isEmptyFile();
        }
        StableStore.open(directory).setTermAndVotedFor(2, A);
        StableStore.createBorn(directory, () -> {});

        assertThat(StableStore.open(directory).isBorn()).isFalse();
        assertThat(StableStore.open(directory).getVotedFor()).isEqualTo(A);
    }

    @Test
    void aVoteThatIsEmptiedLaterIsCorruptAndNoSecondBirth() throws IOException {
        StableStore.createBorn(Files.createDirectory(directory), () -> {});
        StableStore.open(directory).setTermAndVotedFor(2, A);

        Files.write(file, new byte[0]);

        assertThatThrownBy(() -> StableStore.open(directory))
                .isInstanceOf(CorruptLogException.class);
    }

    @Test
    void aFirstVoteThatAPowerCutHasLeftAsZerosWasNeverGranted() throws IOException {
        StableStore.createBorn(Files.createDirectory(directory), () -> {});
        Files.move(directory.resolve("vote.room"), directory.resolve("vote.tmp"));
        Files.write(file, new byte[30]);

        StableStore store = StableStore.open(directory);
        assertThat(store.isBorn()).isTrue();
        store.setTermAndVotedFor(2, A);

        assertThat(StableStore.open(directory).getVotedFor()).isEqualTo(A);
    }

    @Test
    void aStoredVoteDoesNotCountAsAStalledWrite() throws IOException {
        StableStore store = StableStore.open(directory);
        store.setTerm(7);

        for (int look = 0; look < 2; look++) { // a stall shows at the second look
            assertThat(store.calls().standsStill()).isFalse();
        }
    }

    @Test
    void takesZerosBesideAnEarlierVoteForCorruption() throws IOException {
        StableStore.open(directory).setTermAndVotedFor(2, A);
        Path vote = directory.resolve("vote");
        Files.copy(vote, directory.resolve("vote.old"));

        Files.write(vote, new byte[(int) Files.size(vote)]);

        assertThatThrownBy(() -> StableStore.open(directory))
                .isInstanceOf(CorruptLogException.class);
    }
}
