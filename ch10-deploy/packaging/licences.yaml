# The licences allowed for libraries in the image, and corrections where a library's metadata are unclear. A test rejects
# all others.
allowed:
  - Apache-2.0
  - BSD-2-Clause
  - BSD-3-Clause
  - CC0-1.0
  - EPL-1.0
  - EPL-2.0
  - LGPL-2.1-only
  - MIT
  - MIT-0
  - Bouncy-Castle
# names used in metadata, and their SPDX names
names:
  Apache License 2.0: Apache-2.0
  Apache License, Version 2.0: Apache-2.0
  Apache Licence 2.0: Apache-2.0
  Apache 2: Apache-2.0
  Apache 2.0: Apache-2.0
  "Apache-2.0": Apache-2.0
  The Apache License, Version 2.0: Apache-2.0
  The Apache Software License, Version 2.0: Apache-2.0
  Bouncy Castle Licence: Bouncy-Castle
  Go License: BSD-3-Clause
  BSD License 3: BSD-3-Clause
  3-Clause BSD License: BSD-3-Clause
  New BSD License: BSD-3-Clause
  MIT License: MIT
  The MIT License: MIT
# licences of libraries without usable metadata, and where they are stated
corrections: {}
