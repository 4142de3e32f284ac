package proglog.kafka.groups;

/// Where a member of an [EpochGroup] stands within its own epoch, under Kafka's names.
enum MemberState {
    /// It has all partitions of its epoch. The group may be in a later epoch.
    STABLE,

    /// It was told to give up partitions, and may still read them.
    UNREVOKED_PARTITIONS,

    /// It has reached the target's epoch, and lacks partitions that others had to give up first.
    UNRELEASED_PARTITIONS
}
