/// Prints the given number of free ports, for the scripts `three`.
void main(String... arguments) {
    proglog.FreePorts.row(Integer.parseInt(arguments[0])).forEach(IO::println);
}
