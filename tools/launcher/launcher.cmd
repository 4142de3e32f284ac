@echo off
rem Finds a Java 25 and sets JAVA_HOME, for proglog.cmd of the sources and of a distribution. %1 is the program that it must have.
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
exit /b 0

:try
if defined FOUND exit /b 0
if not exist "%~1\bin\%TOOL%" exit /b 0
findstr /r "^JAVA_VERSION=.25[^0-9]" "%~1\release" >nul 2>&1 && set "FOUND=%~1"
exit /b 0
