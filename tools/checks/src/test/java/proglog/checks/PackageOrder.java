package proglog.checks;

import static com.tngtech.archunit.lang.SimpleConditionEvent.violated;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import java.util.List;
import java.util.stream.Stream;

/// The package `top` and all packages below it, each of which may use only those after it.
///
/// @param packages their full names, `top` first
record PackageOrder(String top, List<String> packages) {

    /// @param below the last words of the packages below `top`, in their order, between spaces
    static PackageOrder of(String top, String below) {
        Stream<String> names = Stream.of(below.split(" ")).map(name -> top + "." + name);
        return new PackageOrder(top, Stream.concat(Stream.of(top), names).toList());
    }

    boolean isUpwards(String user, String used) {
        return packages.contains(used) && packages.indexOf(used) < packages.indexOf(user);
    }

    ArchRule rule() {
        return classes()
                .that()
                .resideInAPackage(top + "..")
                .should(new KeepTheOrder())
                .allowEmptyShould(true);
    }

    private final class KeepTheOrder extends ArchCondition<JavaClass> {

        KeepTheOrder() {
            super("use only later packages of %s", packages);
        }

        @Override
        public void check(JavaClass type, ConditionEvents events) {
            String own = type.getPackageName();
            if (!packages.contains(own)) {
                events.add(
                        violated(type, own + " has no place in the order: give it one in Layers"));
            }
            for (Dependency use : type.getDirectDependenciesFromSelf()) {
                if (isUpwards(own, use.getTargetClass().getBaseComponentType().getPackageName())) {
                    events.add(violated(use, use.getDescription()));
                }
            }
        }
    }
}
