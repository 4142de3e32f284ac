/// Where a node keeps its records, and how it reads them. Start with [AppliedRecords].
///
/// Internal: its types are public for `proglog.consensus`, not for programs.
@NullMarked
package proglog.consensus.records;

import org.jspecify.annotations.NullMarked;
