package proglog.checks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Commands that a reader may copy into a shell.
///
/// @param place the file and the line that show them
/// @param text without prompts and output
record Paste(String place, Kind kind, String text) {

    enum Kind {
        /// A block that [PageRun] runs.
        SESSION,
        /// Any other block of commands.
        BLOCK,
        /// An example in a command's help.
        EXAMPLE,
        /// A command in a sentence or a table.
        INLINE
    }

    private static final Set<String> FOR_A_SHELL = Set.of("", "text", "sh", "bash", "shell");

    private static final String PROGRAMS =
            """
            aws az cd cp curl docker echo eksctl export gcloud git grpcurl helm java journalctl
            kafka-[a-z.-]+ kcat kind kubectl mvn npm printf proglog prometheus protoc python3 rm
            sed seq sudo systemctl tar watch zstd\
            """;

    // What tells a command from a diagram or an output is how its line begins.
    private static final String COMMAND =
            String.join(
                    "|",
                    "(%s) \\S.*".formatted(PROGRAMS.replaceAll("\\s", "|")),
                    "(\\./|\\.ci/|\\(umask|\"\\$\\().*",
                    "(bin|ch10-deploy|(examples|tools)/[\\w-]+)/[\\w.-]+( .*)?",
                    "[A-Za-z_]+=\\S.*",
                    "\\w+\\(\\) \\{.*");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern SYNOPSIS = Pattern.compile("<[a-z][^<>]*>| \\[[^ ]|…");
    private static final String LITERAL = "\"((?:[^\"\\\\\\n]|\\\\.)*+)\"";
    private static final Pattern JOINT = Pattern.compile("\"\\s*\\n\\s*\\+ \"");
    private static final Pattern EXAMPLE = Pattern.compile("(?=\"  \\S)" + LITERAL);

    /// Those of all pages, and of the help of all commands.
    static List<Paste> all(Repository repository) throws IOException {
        List<Paste> pastes = new ArrayList<>();
        for (Path file : repository.files()) {
            String name = repository.name(file);
            if (name.endsWith(".md")) {
                pastes.addAll(onPage(name, MarkdownFile.read(file)));
            } else if (name.endsWith(".java") && name.contains("/src/main/")) {
                pastes.addAll(inHelp(name, Files.readString(file)));
            }
        }
        return pastes;
    }

    static List<Paste> onPage(String name, MarkdownFile page) {
        List<Paste> pastes = new ArrayList<>();
        List<String> prose = new ArrayList<>(page.lines());
        for (CodeBlock block : page.blocks()) {
            String commands = commands(block);
            if (!commands.isEmpty()) {
                Kind kind = block.language().equals("console") ? Kind.SESSION : Kind.BLOCK;
                pastes.add(new Paste(name + ":" + block.line(), kind, commands));
            }
            for (int i = -1; i <= block.lines().size(); i++) {
                prose.set(block.line() + i, "");
            }
        }
        for (MatchResult code : INLINE_CODE.matcher(String.join("\n", prose)).results().toList()) {
            String text = code.group(1).replaceAll("\\n *", " ").replace("\\|", "|");
            boolean isSetting = text.matches("\\w+=\\S*");
            if (text.matches(COMMAND) && !isSetting && !SYNOPSIS.matcher(text).find()) {
                pastes.add(new Paste(name, Kind.INLINE, text));
            }
        }
        return pastes;
    }

    private static String commands(CodeBlock block) {
        List<String> lines = String.join("\n", block.lines()).stripIndent().lines().toList();
        if (!FOR_A_SHELL.contains(block.language()) && !block.language().equals("console")) {
            return "";
        }
        if (lines.stream().anyMatch(line -> line.startsWith("```"))) {
            return ""; // it shows how to write a block
        }
        if (lines.stream().anyMatch(line -> line.startsWith("$ "))) {
            return lines.stream()
                    .filter(line -> line.startsWith("$ ") || line.startsWith("> "))
                    .map(line -> line.substring(2))
                    .collect(Collectors.joining("\n"));
        }
        boolean hasCommands = lines.stream().anyMatch(line -> line.matches(COMMAND));
        return hasCommands ? String.join("\n", lines) : "";
    }

    /// An example is a string in a command's `footer` that begins with two spaces.
    static List<Paste> inHelp(String name, String source) {
        List<Paste> pastes = new ArrayList<>();
        if (source.contains("footer =")) {
            Matcher example = EXAMPLE.matcher(JOINT.matcher(source).replaceAll(""));
            while (example.find()) {
                String text = example.group(1).translateEscapes().replace("%%", "%").strip();
                if (text.matches(COMMAND)) {
                    pastes.add(new Paste(name, Kind.EXAMPLE, text));
                }
            }
        }
        return pastes;
    }
}
