@echo off
rem Finds a Java 25 and sets JAVA_HOME, for the batch files of the sources and of a distribution.
rem Its first argument is the program that the Java must have. Its second one is launcher or learn.
set "TOOL=%~1"
set "FOUND="
call :try "%JAVA_HOME%"
call :try "%JAVA25_HOME%"
call :try "%JAVA_HOME_25_X64%"
call :try "%JAVA_HOME_25_ARM64%"
for /d %%d in ("%ProgramFiles%\Eclipse Adoptium\j*-25*" "%ProgramFiles%\Java\jdk-25*" "%ProgramFiles%\Microsoft\jdk-25*" "%ProgramFiles%\Zulu\zulu-25*" "%ProgramFiles%\Amazon Corretto\jdk25*" "%ProgramFiles%\BellSoft\LibericaJDK-25*" "%USERPROFILE%\.jdks\*25*" "%USERPROFILE%\scoop\apps\*25*") do call :try "%%~d"
for /d %%d in ("%USERPROFILE%\scoop\apps\*25*") do call :try "%%~d\current"
if not defined FOUND for /f "tokens=2 delims==" %%h in ('java -XshowSettings:properties -version 2^>^&1 ^| findstr /c:"java.home"') do for /f "tokens=*" %%t in ("%%h") do call :try "%%t"
if not defined FOUND (
    >&2 echo proglog: no JDK 25 found. Install one, then try again:
    >&2 echo   winget install EclipseAdoptium.Temurin.25.JDK
    >&2 echo   or from https://adoptium.net
    >&2 echo If it is installed somewhere unusual: set JAVA_HOME to its folder.
    exit /b 1
)
set "JAVA_HOME=%FOUND%"
if "%~2"=="learn" exit /b 0
rem The user's options for Java are meant for the program that the launcher starts.
set "PROGLOG_HIDDEN_JAVA_TOOL_OPTIONS=%JAVA_TOOL_OPTIONS%"
set "PROGLOG_HIDDEN_JDK_JAVA_OPTIONS=%JDK_JAVA_OPTIONS%"
set "PROGLOG_HIDDEN__JAVA_OPTIONS=%_JAVA_OPTIONS%"
set "JAVA_TOOL_OPTIONS="
set "JDK_JAVA_OPTIONS="
set "_JAVA_OPTIONS="
exit /b 0

:try
if defined FOUND exit /b 0
if not exist "%~1\bin\%TOOL%" exit /b 0
if not exist "%~1\release" exit /b 0
set "VERSION=none"
for /f "usebackq tokens=1,2 delims==" %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" set "VERSION=%%~b."
if "%VERSION:~0,3%"=="25." set "FOUND=%~1"
exit /b 0
