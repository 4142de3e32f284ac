package proglog.learn;

/// Where a chapter's pages tell about a stage. Immutable.
///
/// @param title what it is about
/// @param page the file in the chapter's folder
/// @param place how to find it on the page
record Section(String title, String page, String place) {

    /// The page of a chapter's lesson.
    static final String README = "README.md";

    /// `ch03-storage/README.md, Stage power-cut: survive a power cut`
    String in(Chapter chapter) {
        return "%s/%s, %s".formatted(chapter.name(), page, place);
    }
}
