package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.grpc.InsecureChannelCredentials;
import io.grpc.LoadBalancerProvider;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.InetSocketAddress;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How gRPC finds the resolver of a cluster's servers.
final class ProglogResolverProviderTest {

    private static final int PRIORITY_OF_DNS = 5;

    private final ProglogResolverProvider provider = new ProglogResolverProvider();

    @Test
    void isFoundByTheSchemeOfATarget() {
        NameResolverRegistry registry = new NameResolverRegistry();

        registry.register(provider); // which takes none that is not available
        NameResolverProvider found = registry.getProviderForScheme("proglog");

        assertThat(found).isSameAs(provider);
        assertThat(registry.getProviderForScheme("dns")).isNull();
    }

    @Test
    void leavesTargetsWithoutASchemeToTheDns() {
        assertThat(provider.priority()).isBetween(1, PRIORITY_OF_DNS - 1);
    }

    @Test
    void takesServersByTheirNumbersOfIpv6() {
        ManagedChannel channel =
                BalancedChannel.open("proglog:///[::1]:8400", InsecureChannelCredentials.create());
        channel.shutdownNow();

        assertThat(channel.authority()).isEqualTo("[::1]:8400");
    }

    @Test
    void leavesAHostThatIsCalledLikeItToTheDns() {
        ManagedChannel channel =
                BalancedChannel.open("proglog:8400", InsecureChannelCredentials.create());
        channel.shutdownNow();

        assertThat(channel.authority()).isEqualTo("proglog:8400");
    }

    @Test
    void isNotLoadedForTheOtherChannelsOfAProgram() {
        assertThat(
                        Stream.of(NameResolverProvider.class, LoadBalancerProvider.class)
                                .flatMap(service -> ServiceLoader.load(service).stream())
                                .map(found -> found.type().getName()))
                .isNotEmpty()
                .noneMatch(name -> name.startsWith("proglog."));
    }

    @Test
    void findsInternetAddresses() {
        assertThat(provider.getProducedSocketAddressTypes())
                .containsExactly(InetSocketAddress.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"proglog:///127.0.0.1:0", "proglog:////127.0.0.1:8400"})
    void rejectsAServerThatCannotBeCalled(String target) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BalancedChannel.open(target, InsecureChannelCredentials.create()))
                .withMessageStartingWith("a target is ");
    }
}
