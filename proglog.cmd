@echo off
rem Runs Proglog from its sources, as ./proglog does elsewhere; the exit codes are the same:
rem what was started decides; before that 2 unknown command, 3 no JDK 25, 4 the build failed.
setlocal EnableExtensions DisableDelayedExpansion
set "ROOT=%~dp0"
if "%ROOT:~-1%"=="\" set "ROOT=%ROOT:~0,-1%"

set "MAIN="
set "PROGLOG_HOME=%ROOT%"
if not defined PROGLOG_ACL set "PROGLOG_ACL=%ROOT%\ch05-security\acl"
set "COMMAND=%~1"
if "%COMMAND%"=="" set "COMMAND=help"
if "%COMMAND%"=="--help" set "COMMAND=help"
if "%COMMAND%"=="-h" set "COMMAND=help"
if "%COMMAND%"=="--version" set "COMMAND=version"
shift
for %%c in (run example bench docs book install) do for %%h in (--help -h) do if "%%c %%h"=="%COMMAND% %~1" set "COMMAND=help"
for %%c in (help version jdk dev up down status kill start logs run example produce consume offsets positions topic topics group groups acl acls cluster brokers servers rebalance health certs user log init serve config backup restore recover completion bench simulate torture image docs book test install) do if "%%c"=="%COMMAND%" goto do_%COMMAND%

>&2 echo proglog: unknown command '%COMMAND%'. proglog help lists them all
exit /b 2

:do_help
type "%ROOT%\tools\launcher\usage.txt"
exit /b 0

:do_version
call "%ROOT%\tools\launcher\launcher.cmd" javac.exe || exit /b 3
for /f "tokens=2 delims=<>" %%v in ('findstr /b /c:"  <version>" "%ROOT%\pom.xml"') do echo proglog %%v
for /f "tokens=2 delims==" %%v in ('findstr /b "JAVA_VERSION=" "%JAVA_HOME%\release"') do echo JDK %%~v
exit /b 0

:do_jdk
call "%ROOT%\tools\launcher\launcher.cmd" javac.exe || exit /b 3
echo %JAVA_HOME%
exit /b 0

:do_dev
:do_up
:do_down
:do_status
:do_kill
:do_start
:do_logs
:do_servers
:do_rebalance
:do_positions
:do_topic
:do_topics
:do_group
:do_groups
:do_acl
:do_acls
:do_cluster
:do_brokers
:do_init
:do_serve
:do_config
:do_backup
:do_restore
:do_recover
:do_user
:do_completion
set "MODULE=ch10-deploy"
if "%PROGLOG_ACL%"=="%ROOT%\ch05-security\acl" set "PROGLOG_ACL=%ROOT%\broker\topics\acl"
set "MAIN=proglog.cli.Main %COMMAND%"
goto start

:do_run
if "%~1"=="ch01" set "MODULE=ch01-http-log" & set "MAIN=proglog.http.Main"
if "%~1"=="ch03" set "MODULE=ch03-storage" & set "MAIN=proglog.storage.Main"
if "%~1"=="ch04" set "MODULE=ch04-grpc" & set "MAIN=proglog.grpc.Main"
if "%~1"=="ch05" set "MODULE=ch05-security" & set "MAIN=proglog.security.Main"
if "%~1"=="ch06" set "MODULE=ch06-observability" & set "MAIN=proglog.observability.Main"
if "%~1"=="ch07" set "MODULE=ch07-discovery" & set "MAIN=proglog.discovery.Main"
if "%~1"=="ch08" set "MODULE=ch08-consensus" & set "MAIN=proglog.consensus.Main"
if "%~1"=="ch09" set "MODULE=ch09-loadbalance" & set "MAIN=proglog.loadbalance.Main"
if not defined MAIN (
    >&2 echo proglog: which chapter? One of: ch01 ch03 ch04 ch05 ch06 ch07 ch08 ch09
    exit /b 2
)
shift
goto start

:do_example
if "%~1"=="one-value" set "MAIN=proglog.examples.onevalue.Main"
if "%~1"=="graft" set "MAIN=proglog.examples.graft.Main"
if "%~1"=="kv" set "MAIN=proglog.examples.kv.Main"
if not defined MAIN (
    >&2 echo proglog: which example? One of: one-value graft kv
    exit /b 2
)
set "MODULE=examples\%~1"
shift
goto start

:do_produce
:do_consume
:do_offsets
:do_health
rem By chapter 10 when it is about a cluster, or once that is built; until then by chapter 5, which is sooner built.
set "CLUSTER=%PROGLOG_CLUSTER_DIR%"
if not defined CLUSTER set "CLUSTER=%ROOT%\target\cluster"
set "MODULE=ch10-deploy"
if exist "%CLUSTER%\cluster.properties" goto do_up
call :is_built && goto do_up
for %%w in (%*) do for %%o in (--log --topic --json) do if "%%~w"=="%%o" goto do_up
set "MODULE=ch05-security"
set "MAIN=proglog.security.SecureLogClient %COMMAND%"
goto start

:do_certs
set "MODULE=ch05-security"
set "MAIN=proglog.security.CertsCommand"
goto start

:do_log
if "%~1"=="dump" if exist "%ROOT%\ch10-deploy\target\built" goto do_up
if not "%~1"=="dump" if not "%~1"=="verify" if not "%~1"=="--version" goto do_up
set "MODULE=ch03-storage"
set "MAIN=proglog.storage.LogCommand"
goto start

:do_simulate
set "MODULE=ch08-consensus"
set "MAIN=proglog.raft.sim.Main"
goto start

:do_bench
set "MODULE=tools\benchmarks"
if "%~1"=="storage" set "MAIN=proglog.bench.storage.StorageBench"
if "%~1"=="rpc" set "MAIN=proglog.bench.rpc.RpcBench"
if "%~1"=="cluster" set "MAIN=proglog.bench.cluster.ClusterBench"
if "%~1"=="jmh" set "MAIN=org.openjdk.jmh.Main"
if not defined MAIN (
    >&2 echo proglog: which benchmark? One of: storage rpc cluster jmh
    exit /b 2
)
shift
goto start

:do_docs
cd /d "%ROOT%"
set "MODULE=tools\checks"
set "MAIN=proglog.checks.RefreshReadmes"
goto start

:do_book
where node >nul 2>&1 || (
    >&2 echo proglog: the book is made by Node: install version 18 or newer, then try again
    exit /b 3
)
if "%~1"=="serve" (
    node "%ROOT%\tools\book\build.js" --serve
) else (
    node "%ROOT%\tools\book\build.js"
)
exit /b %ERRORLEVEL%

:do_install
call "%ROOT%\tools\launcher\launcher.cmd" javac.exe || exit /b 3
set "GOAL=install"
if "%~1"=="--to" set "GOAL=-Dmaven.install.skip -DaltDeploymentRepository=proglog::file:///%~f2 deploy"
cd /d "%ROOT%"
call mvnw.cmd -B -q -DskipTests -Derrorprone.skip -pl ch10-deploy/test-kit,tools/bom -am %GOAL% || exit /b 4
exit /b 0

:do_image
>&2 echo proglog: image needs a shell and docker: run ch10-deploy/image in WSL
exit /b 2

:do_torture
>&2 echo proglog: torture needs Linux: its faults are made of its signals, networks and disks
exit /b 2

:do_test
call :rest %1 %2 %3 %4 %5 %6 %7 %8 %9
call "%ROOT%\tools\launcher\launcher.cmd" javac.exe || exit /b 3
cd /d "%ROOT%"
rem An option with one dash is Maven's, and then all of it is for Maven.
set "FIRST=%~1"
if not defined FIRST goto suite
if "%FIRST:~0,1%"=="-" if not "%FIRST:~0,2%"=="--" (
    call mvnw.cmd verify %REST%
    exit /b
)
:suite
>&2 echo building what the tests need ...
if not exist target mkdir target
call mvnw.cmd -B -DskipTests package > target\build.log 2>&1
if errorlevel 1 (
    >&2 echo proglog: the build failed; everything it said is in %ROOT%\target\build.log
    exit /b 4
)
set "PROGLOG_HOME=%ROOT%"
"%JAVA_HOME%\bin\java.exe" -cp "tools\suite\target\classes;course\workbook\target\classes" proglog.suite.Main %REST%
exit /b %ERRORLEVEL%

:start
call "%ROOT%\tools\launcher\launcher.cmd" javac.exe || exit /b 3
call :is_built || call :build || exit /b 4
set "REST="
:more
if "%~1"=="" goto go
set REST=%REST% %1
shift
goto more
:go
rem Our own jars first: chapter 8 has newer versions of classes that a library brings, too.
set "OURS="
for %%J in ("%ROOT%\%MODULE%\target\lib\ch*.jar") do call set "OURS=%%OURS%%%%~J;"
rem PROGLOG_MINE: the classes of a reader of the course, in the place of ours.
set "MINE="
if defined PROGLOG_MINE set "MINE=%PROGLOG_MINE%;"
set "DEV="
if "%COMMAND%"=="dev" set DEV="@%ROOT%\tools\launcher\dev.flags"
"%JAVA_HOME%\bin\java.exe" "@%ROOT%\tools\launcher\jvm.flags" %DEV% -cp "%MINE%%ROOT%\%MODULE%\target\classes;%OURS%%ROOT%\%MODULE%\target\lib\*" %MAIN% %REST%
exit /b %ERRORLEVEL%

:rest
set "REST=%*"
exit /b 0

rem Maven leaves the file target\built behind, dated when that build began.
:is_built
powershell -NoProfile -Command "Set-Location -LiteralPath $env:ROOT; $b = Get-Item ($env:MODULE + '/target/built') -ErrorAction Ignore; if (-not $b -or (Get-ChildItem pom.xml, */pom.xml, ($env:MODULE + '/pom.xml'), */src/main, ch08-consensus/engines/*/pom.xml, ch08-consensus/engines/*/src/main, broker/*/pom.xml, broker/*/src/main, ($env:MODULE + '/src/main') -Recurse | Where-Object LastWriteTime -gt $b.LastWriteTime | Select-Object -First 1)) { exit 1 }"
exit /b %ERRORLEVEL%

:build
>&2 echo building %MODULE%; the first time takes a few minutes ...
if not exist "%ROOT%\target" mkdir "%ROOT%\target"
pushd "%ROOT%"
call mvnw.cmd -B -DskipTests -pl %MODULE% -am package > "%ROOT%\target\build.log" 2>&1
set "RESULT=%ERRORLEVEL%"
popd
if not "%RESULT%"=="0" >&2 echo proglog: the build failed; everything it said is in %ROOT%\target\build.log
exit /b %RESULT%
