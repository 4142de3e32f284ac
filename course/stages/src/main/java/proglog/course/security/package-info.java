/// The checks of chapter 5. They make certificates as `./proglog certs` does, or let the reader's
/// CA make them. They call a small service of their own over the loopback address, so they use no
/// code of another chapter.
@NullMarked
package proglog.course.security;

import org.jspecify.annotations.NullMarked;
