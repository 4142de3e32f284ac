package proglog.kafka.protocol;

/// Makes pools that a test has to itself.
public final class BlockPools {

    private BlockPools() {}

    public static BlockPool of(int blocks) {
        return new BlockPool(blocks);
    }
}
