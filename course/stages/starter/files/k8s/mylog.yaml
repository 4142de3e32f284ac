# From stage volumes on: your manifests, with a line "---" between two objects. Other files in this directory are read, too.
