/// Text for people, on a terminal or in the server log.
///
/// [VisibleText] escapes unknown text, so that it controls no terminal and forges no line.
/// [ShellWord] quotes a word of a [ShellCommand], which a message offers for pasting. [FailureText]
/// puts an exception into words, and [StandardOutput] tells a command whether its output was lost.
@NullMarked
package proglog.text;

import org.jspecify.annotations.NullMarked;
