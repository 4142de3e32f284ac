@echo off
rem Runs Proglog from where it is unpacked. This script finds a Java 25; lib\launcher starts the rest.
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0..") do set "PROGLOG_HOME=%%~fd"
call "%PROGLOG_HOME%\lib\launcher.cmd" java.exe launcher
if errorlevel 1 exit /b 3
set "PROGLOG_PROGRAM=proglog"
"%JAVA_HOME%\bin\java.exe" "@%PROGLOG_HOME%\lib\launcher.flags" -cp "%PROGLOG_HOME%\lib\launcher" proglog.launcher.Main %*
exit /b %ERRORLEVEL%
