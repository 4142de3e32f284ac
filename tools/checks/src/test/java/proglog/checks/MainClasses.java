package proglog.checks;

import static com.tngtech.archunit.core.importer.ImportOption.Predefined.DO_NOT_INCLUDE_TESTS;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

/// Our main classes on the class path. Reading them takes seconds, so the rules share them.
final class MainClasses {

    static final JavaClasses ALL =
            new ClassFileImporter()
                    .withImportOption(DO_NOT_INCLUDE_TESTS)
                    .importPackages("proglog");

    private MainClasses() {}
}
