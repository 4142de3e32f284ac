@echo off
rem The workbook of the course: learn help. This script finds a JDK 25; course\workbook does the rest.
setlocal EnableExtensions DisableDelayedExpansion
for %%d in ("%~dp0.") do set "PROGLOG_HOME=%%~fd"
call "%PROGLOG_HOME%\tools\launcher\launcher.cmd" javac.exe learn
if errorlevel 1 exit /b 3
set BOOT="%PROGLOG_HOME%\tools\launcher\src\main\java\proglog\launcher\Boot.java"
if exist "%PROGLOG_HOME%\target\learn\up-to-date" set BOOT=-cp "%PROGLOG_HOME%\target\learn" proglog.launcher.Boot
"%JAVA_HOME%\bin\java.exe" "@%PROGLOG_HOME%\tools\launcher\launcher.flags" %BOOT% learn %*
exit /b %ERRORLEVEL%
