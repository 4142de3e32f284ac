package proglog.course.disk;

import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The attributes of a file or folder. The disk has no clock, so all times are 0.
record Attributes(Node fileKey, long size) implements BasicFileAttributes {

    private static final FileTime NEVER = FileTime.fromMillis(0);

    static Attributes of(Node node) {
        return new Attributes(node, node instanceof Node.File file ? file.visible.size() : 0);
    }

    /// Those that a text such as `basic:size,isDirectory` or `*` names.
    Map<String, Object> named(String text) {
        Map<String, Object> all = new HashMap<>();
        all.put("size", size);
        all.put("fileKey", fileKey);
        all.put("isRegularFile", isRegularFile());
        all.put("isDirectory", isDirectory());
        List.of("isSymbolicLink", "isOther").forEach(name -> all.put(name, false));
        List.of("creationTime", "lastModifiedTime", "lastAccessTime")
                .forEach(name -> all.put(name, NEVER));
        List<String> names = List.of(text.replaceFirst("^basic:", "").split(","));
        if (!names.contains("*")) {
            if (!all.keySet().containsAll(names)) {
                throw SimulatedDisk.cannotSimulate("the attributes " + text, "the basic ones");
            }
            all.keySet().retainAll(names);
        }
        return all;
    }

    @Override
    public boolean isRegularFile() {
        return fileKey instanceof Node.File;
    }

    @Override
    public boolean isDirectory() {
        return fileKey instanceof Node.Folder;
    }

    @Override
    public boolean isSymbolicLink() {
        return false;
    }

    @Override
    public boolean isOther() {
        return false;
    }

    @Override
    public FileTime creationTime() {
        return NEVER;
    }

    @Override
    public FileTime lastModifiedTime() {
        return NEVER;
    }

    @Override
    public FileTime lastAccessTime() {
        return NEVER;
    }
}
