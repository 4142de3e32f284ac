package proglog.kafka.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import proglog.kafka.network.User;
import proglog.kafka.protocol.Caller;
import proglog.topics.access.Need;
import proglog.topics.access.StoredAccess;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.Credential;
import proglog.topics.v1.Registry;
import proglog.topics.v1.UserEntry;

/// Describes and changes the SCRAM credentials of users. As in Kafka, a new credential leaves the
/// user's connections open. Thread-safe.
///
/// A request has one hash for each user, so nothing tells whether two mechanisms have the same
/// password. A credential that replaces another sets a new password, and ends those of all
/// mechanisms. One for a further mechanism ends nothing: that is how a password gets both.
record UsersApi(StoredAccess stored) {

    private static final int MAX_SALT_BYTES = 256;

    DescribeUserScramCredentialsResponseData describe(
            DescribeUserScramCredentialsRequestData request, Caller caller) {
        caller.require(Need.SEE_CLUSTER);
        var _ = stored.refresh();
        Map<String, UserEntry> users = users(stored.known().orElseThrow());
        List<String> names =
                request.users() == null || request.users().isEmpty()
                        ? List.copyOf(users.keySet())
                        : request.users().stream().map(UserName::name).toList();
        var response = new DescribeUserScramCredentialsResponseData().setErrorMessage(null);
        counts(names.stream())
                .forEach((name, count) -> response.results().add(describe(name, count, users)));
        return response;
    }

    private static DescribeUserScramCredentialsResult describe(
            String name, long count, Map<String, UserEntry> users) {
        var result = new DescribeUserScramCredentialsResult().setUser(name).setErrorMessage(null);
        UserEntry user = users.get(name);
        if (count > 1) {
            return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                    .setErrorMessage("the request names the user twice");
        } else if (user == null) {
            return result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                    .setErrorMessage("there is no such user");
        }
        for (Credential one : user.getCredentialsList()) {
            result.credentialInfos()
                    .add(
                            new CredentialInfo()
                                    .setMechanism(
                                            ScramMechanism.forMechanismName(one.getMechanism())
                                                    .type())
                                    .setIterations(one.getIterations()));
        }
        return result;
    }

    private Map<String, UserEntry> users(Registry all) {
        Map<String, UserEntry> users = new TreeMap<>(stored.usersOfFile());
        users.putAll(all.getUsersMap());
        return users;
    }

    private static Map<String, Long> counts(Stream<String> names) {
        return names.collect(
                Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()));
    }

    /// @param revokes whether `edit` has taken a password away
    private record UserChange(UnaryOperator<UserEntry> edit, BooleanSupplier revokes) {}

    AlterUserScramCredentialsResponseData alter(
            AlterUserScramCredentialsRequestData request, Caller caller) {
        caller.require(Need.CHANGE_ACCESS);
        Map<String, List<Supplier<UserChange>>> changes = new LinkedHashMap<>();
        for (ScramCredentialDeletion one : request.deletions()) {
            changes.computeIfAbsent(one.name(), _ -> new ArrayList<>()).add(() -> deletion(one));
        }
        for (ScramCredentialUpsertion one : request.upsertions()) {
            changes.computeIfAbsent(one.name(), _ -> new ArrayList<>()).add(() -> upsertion(one));
        }
        var response = new AlterUserScramCredentialsResponseData();
        var batch = stored.changeUsers(caller.subject());
        Items items = new Items();
        for (var ofUser : changes.entrySet()) {
            var result = new AlterUserScramCredentialsResult().setUser(ofUser.getKey());
            response.results().add(result);
            items.add(
                    () -> {
                        caller.require(Need.CHANGE_ACCESS);
                        UserChange change = only(ofUser.getValue());
                        Supplier<AccessChanged> outcome =
                                batch.apply(ofUser.getKey(), change.edit());
                        return () -> confirmed(outcome.get(), change);
                    },
                    error ->
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        items.finish();
        return response;
    }

    private static AccessChanged confirmed(AccessChanged changed, UserChange change) {
        if (change.revokes().getAsBoolean()) {
            Revocations.requireFinal(changed);
        }
        return changed;
    }

    // As in Kafka, a fault of a user's first change is reported before a second change is.
    private static UserChange only(List<Supplier<UserChange>> changes) {
        UserChange validated = changes.getFirst().get();
        if (changes.size() > 1) {
            throw Errors.DUPLICATE_RESOURCE.exception(
                    "a request can change only one credential of a user; send one request for each"
                            + " mechanism");
        }
        return validated;
    }

    private UserChange deletion(ScramCredentialDeletion deletion) {
        if (deletion.name().isEmpty()) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception("a user needs a name");
        }
        String mechanism = mechanism(deletion.mechanism()).mechanismName();
        UserEntry present =
                users(stored.current())
                        .getOrDefault(deletion.name(), UserEntry.getDefaultInstance());
        if (!has(present, mechanism)) {
            throw Errors.RESOURCE_NOT_FOUND.exception(
                    "the user has no credential for " + mechanism);
        }
        stored.requireInNoFile(deletion.name());
        return new UserChange(user -> without(user, mechanism).build(), () -> true);
    }

    private static UserChange upsertion(ScramCredentialUpsertion upsertion) {
        try {
            StoredAccess.requireUserName(upsertion.name());
        } catch (IllegalArgumentException invalid) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception(invalid.getMessage());
        }
        Credential credential = credential(upsertion);
        AtomicBoolean replaces = new AtomicBoolean();
        return new UserChange(
                user -> {
                    if (user.getCredentialsList().contains(credential)) {
                        return user;
                    }
                    replaces.set(has(user, credential.getMechanism()));
                    return with(user, credential);
                },
                replaces::get);
    }

    private static boolean has(UserEntry user, String mechanism) {
        return user.getCredentialsList().stream()
                .anyMatch(one -> one.getMechanism().equals(mechanism));
    }

    private static UserEntry with(UserEntry user, Credential credential) {
        UserEntry.Builder kept =
                has(user, credential.getMechanism())
                        ? UserEntry.newBuilder().setPasswordId(user.getPasswordId())
                        : user.toBuilder().clearHasOnePassword();
        return kept.addCredentials(credential).build();
    }

    private static Credential credential(ScramCredentialUpsertion upsertion) {
        ScramMechanism mechanism = mechanism(upsertion.mechanism());
        if (upsertion.iterations() < mechanism.minIterations()
                || upsertion.iterations() > mechanism.maxIterations()) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception(
                    "the iterations must be from %s to %s"
                            .formatted(mechanism.minIterations(), mechanism.maxIterations()));
        } else if (upsertion.salt().length == 0
                || upsertion.salt().length > MAX_SALT_BYTES
                || upsertion.saltedPassword().length == 0) {
            throw Errors.UNACCEPTABLE_CREDENTIAL.exception(
                    "a credential needs a salted password, and a salt of 1 to %s bytes"
                            .formatted(MAX_SALT_BYTES));
        }
        return User.stored(
                mechanism,
                User.hash(
                        mechanism,
                        scram ->
                                scram.generateCredential(
                                        upsertion.salt(),
                                        upsertion.saltedPassword(),
                                        upsertion.iterations())));
    }

    private static ScramMechanism mechanism(byte type) {
        return User.MECHANISMS.stream()
                .filter(one -> one.type() == type)
                .findAny()
                .orElseThrow(() ->
                        Errors.UNSUPPORTED_SASL_MECHANISM.exception(
                                "the mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512"));
    }

    private static UserEntry.Builder without(UserEntry user, String mechanism) {
        Predicate<Credential> stays = one -> !one.getMechanism().equals(mechanism);
        return user.toBuilder()
                .clearCredentials()
                .addAllCredentials(user.getCredentialsList().stream().filter(stays).toList())
                .clearPrevious()
                .addAllPrevious(user.getPreviousList().stream().filter(stays).toList());
    }
}
