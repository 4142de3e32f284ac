@echo off
rem Runs Proglog from its sources. This script finds a JDK 25; tools\launcher builds and starts the rest.
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0.") do set "PROGLOG_HOME=%%~fd"
call "%PROGLOG_HOME%\tools\launcher\launcher.cmd" javac.exe launcher
if errorlevel 1 exit /b 3
set BOOT="%PROGLOG_HOME%\tools\launcher\src\main\java\proglog\launcher\Boot.java"
if exist "%PROGLOG_HOME%\target\launcher\up-to-date" set BOOT=-cp "%PROGLOG_HOME%\target\launcher" proglog.launcher.Boot
"%JAVA_HOME%\bin\java.exe" "@%PROGLOG_HOME%\tools\launcher\launcher.flags" %BOOT% launcher %*
exit /b %ERRORLEVEL%
