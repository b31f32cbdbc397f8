// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/sandboxserver.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTcpServer>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The exit code of `stress --program` for Bash jobs that meet accidents, or spell their locks in unusual ways.
class CliStressVerdictsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(u"bash"_s); }
    void init();
    void theExitCodeIsEarned_data();
    void theExitCodeIsEarned();
    void aRemarkIsHeadedByItsFinding();
    void anUndecidedTestNamesTheWayOn_data();
    void anUndecidedTestNamesTheWayOn();
    void aQuorumIsNotAccused();
    void aQuorumMayReplyFirst();
    void anUnrelatedServerKeepsAPass();
    void leftoverLocksEarnNoPass();
    void aUnixSocketIsSeenToo();
    void aKilledRunTakesNoJob();
    void pythonIsUnbufferedBehindAPipe();
    void aStoppedDaemonIsAdvisedADuration();

private:
    static void addAccidents();
    static void addSpellings();
    static void addPrintedLines();
    static void addExcuses();
    static void addDoubts();
    static void addDaemons();
    static void addDeadlines();
    static void addTakeovers();
    static void addSignsOfLife();
    static void addLateCommands();
    static void addSchedule();
    static void addStaleLocks();
    static void addCoverage();
    static void addLaterHolds();
    static void addStarts();
    static void addHiddenWrites();
    static void addRareCode();
    static void addRemarks();
    static void addSidePaths();
    static void addOtherKeys();
    static void addLeases();
    static void addLostLeases();
    static void addSlowRuns();
    static void addLookalikes();
    static void addRow(
        const char* name, const char* options, const char* script, const char* verdict, const char* phrase);

    /// The script may use `r COMMAND…`, `acquire`, `release`, `$token`, `$reply`, and `$run`, which counts from 1.
    [[nodiscard]] QStringList arguments(const QStringList& options, const QString& script) const;
    CliResult stress(const QStringList& options, const QString& script)
    {
        return m_cli->run(arguments(options, script));
    }
    /// The exit code, and the names of the failed checks.
    [[nodiscard]] static QString verdictOf(const CliResult& result);

    std::unique_ptr<CliFixture> m_cli;
};

void CliStressVerdictsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"RUNS"_s, m_cli->path(u"runs"_s));
    m_cli->setEnvironment(u"PYTHON"_s, testPython());
    m_cli->setEnvironment(u"PYTHONUNBUFFERED"_s, QString());
}

// Bash's own printf would send each line of a command in a packet of its own, and wait for its acknowledgment.
QStringList CliStressVerdictsTest::arguments(const QStringList& options, const QString& script) const
{
    QFile::remove(m_cli->path(u"runs"_s));
    const QString prelude = uR"sh(
        echo >>"$RUNS"; run=0; while read -r; do run=$((run + 1)); done <"$RUNS"
        key=export token=t${RANDOM}x${RANDOM}x$run # ten digits in a row can look like a time
        exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT
        answer() {
            local left; IFS=$'\r' read -r reply _ <&3
            case $reply in
                '$-1') reply= ;;
                '$'*) IFS=$'\r' read -r reply _ <&3 ;;
                '*'*) left=${reply#?}; local all=; while ((left-- > 0)); do answer; all+=$reply; done; reply=$all ;;
            esac
        }
        r() {
            local word frame="*$#"$'\r\n'
            for word; do frame+="\$${#word}"$'\r\n'"$word"$'\r\n'; done
            env printf %s "$frame" >&3; answer
        }
        acquire() { r SET $key $token NX EX 60; [[ $reply == +OK ]]; }
        release() { r EVAL "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1])" 1 $key $token; }
    )sh"_s;
    return QStringList { u"stress"_s, u"--json"_s } + options + u"--program -- bash -c"_s.split(u' ')
        << prelude + script;
}

QString CliStressVerdictsTest::verdictOf(const CliResult& result)
{
    QStringList words(QString::number(result.status));
    const QJsonArray checks = result.json().value(u"checks").toArray();
    for (const QJsonValue& check : checks) {
        if (check[u"result"].toString() == u"failed")
            words += check[u"name"].toString();
    }
    return words.join(u' ');
}

void CliStressVerdictsTest::addRow(
    const char* name, const char* options, const char* script, const char* verdict, const char* phrase)
{
    QTest::newRow(name) << QString::fromLatin1(options).split(u' ', Qt::SkipEmptyParts) << QString::fromLatin1(script)
                        << QString::fromLatin1(verdict) << QByteArray(phrase);
}

void CliStressVerdictsTest::addAccidents()
{
    const char* const work = "--work=done";
    addRow("every other run is lost", work,
        "((run > 2 && run % 2 && run % 4 != 1)) && exit 1;"
        "acquire && { echo done; r DEL $key; }",
        "4 late_release", "");
    addRow("a check never runs", work,
        "((run > 3 && run < 7)) && { echo busy; exit 9; };"
        "acquire && { echo done; r DEL $key; }",
        "1", "code 9. Its last line was \\\"busy");
    addRow("a failure is not confirmed", work, "((run > 8)) && exit; acquire && { echo done; r DEL $key; }", "1",
        "failed once");
    addRow("the second run misses one lock", "",
        "acquire && release; ((run == 2)) && exit;"
        "key=other; acquire && r DEL $key",
        "4 late_release", "");
    addRow("the first run misses one lock", "",
        "acquire && release; ((run == 1)) && exit 1;"
        "key=other; acquire && r DEL $key",
        "4 late_release", "");
    addRow("a crash under a second lock", "", "acquire && release; key=lock:job; acquire && exit 1", "1", "lock:job");
    addRow("a key of each run", "", "acquire && { echo done; release; }; key=run:$run; acquire && r DEL $key", "0",
        "run:*");

    addRow("rejected release", work, "acquire && { echo done; r DELNEW $key; }", "1", "DELNEW export");
    addRow("rejected script", work, "acquire && { echo done; r SCRIPT LOAD 'return end'; }", "1", "Error compiling");
    addRow("rejected renewal", work, "acquire && { echo done; r SET $key $token IFNEW; release; }", "1",
        "rejected a command");
    addRow("rejected acquisition", "", "acquire && release; r SET other $token NX NEW", "1", "command on other");
    addRow("fallback", work,
        "acquire && { echo done; r DELNEW $key; r EVALSHA 0123456789012345678901234567890123456789 1 $key;"
        "release; }",
        "0", "no mistake");
    addRow("excluded rejection", "--ignore=other", "acquire && { echo done; release; }; r SET other $token NX NEW", "0",
        "");

    const char* const worker = "key=unacked_mutex; acquire && { echo done; release; }; r SET task:mail 1 NX EX 60";
    addRow("broker's mutex", "", worker, "1", "this key with --match. Not tested: task:mail.");
    addRow("any key", "--match=*", worker, "1", "queue library");
    addRow("named mutex", "--match=unacked_mutex", worker, "0", "");
}

void CliStressVerdictsTest::addSpellings()
{
    const char* const work = "--work=done";
    addRow("transaction", work,
        "r MULTI; r GET $key; r SETEX $key 60 $token; r EXEC;"
        "[[ $reply == +OK ]] && { echo done; r DEL $key; }",
        "4 refused_attempt late_release", "");
    addRow("first TTL", work,
        "now=$(date +%s); r SETNX $key $((now + 900)); [[ $reply == :1 ]] ||"
        "{ r GET $key; [[ $reply == [0-9]* ]] && ((reply < now)) || exit; r GETSET $key $((now + 900)); ((reply < "
        "now)) || exit; };"
        "echo done; r GETSET $key $((now + 30)); r EXPIREAT $key $((now + 30))",
        "4 late_release", "deadline passes");
    addRow("shorter TTL in two steps", work, "acquire && { echo done; r SET $key over; r EXPIRE $key 5; }",
        "4 late_release", "");
    addRow("token read back", work, "acquire && { echo done; r GET $key; token=$reply; release; }", "4 late_release",
        "whatever token");
    addRow("token compared", work, "acquire && { echo done; r GET $key; [[ $reply == $token ]] && release; }", "0",
        "no mistake");
}

void CliStressVerdictsTest::addPrintedLines()
{
    addRow("token of letters", "--work=done", "token=$(tr 0-9 g-p <<<$token); acquire; echo done as $token; release",
        "4 exclusion", "If this key is not meant as a lock");
    addRow("backtracking", "--work=^(a+)+$", "printf %060d! | tr 0 a; echo; sleep 300", "1", "backtracks");
    addRow("slow on long lines", "--work=a*a*a*[bc]", "printf %030000d | tr 0 a; echo; sleep 300", "1", "backtracks");
    addRow("poor lines", "",
        "acquire && { echo Array; echo '{\"success\":false}'; echo 'served GET /a 200'; echo mailed; release; }", "0",
        "\"holder_lines\":[\"mailed\"]");
    addRow("crash", "", "echo No module named shop; exit 1", "1", "failed before it acquired");
    addRow("wrong address", "", "echo Connection refused; exit 1", "1", "REDIS_URL");
}

void CliStressVerdictsTest::addExcuses()
{
    const char* const work = "--work=done";
    const QByteArray count = "r EVAL \"redis.call('INCR', KEYS[1]) redis.call('EXPIRE', KEYS[1], 60)\" 1 calls;";
    const QByteArray window
        = "r EVAL \"redis.call('ZADD', KEYS[1], 1, ARGV[1]) redis.call('EXPIRE', KEYS[1], 60)\" 1 calls $token;";
    const QByteArray ignoring = "acquire; echo done; release";
    addRow("counter", work, QByteArray(count + ignoring).constData(), "4 exclusion", "");
    addRow("counter without a script", work, QByteArray("r SET calls 0 NX EX 60; r INCR calls;" + ignoring).constData(),
        "4 exclusion", "");
    addRow("sliding window", work, QByteArray(window + ignoring).constData(), "4 exclusion", "");
    addRow("counter and a correct lock", work, QByteArray(count + "acquire && { echo done; release; }").constData(),
        "0", "");
    addRow("second slot", work,
        "take() { r EVAL \"return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'EX', 60)\" 1 $key $token; [[ $reply == "
        "+OK ]]; };"
        "take || { key=slot; take; } && { echo done; release; }",
        "0", "");
    addRow("a line about the lock", "", "acquire && { echo lock acquired; release; }", "0", "\"holder_lines\":[]");

    addRow("time that makes a token unique", work,
        "token=$(date +%s)_$token; r SETNX $key $token; [[ $reply == :1 ]] || { r GET $key; exit; };"
        "r EXPIRE $key 60; echo done; release",
        "4 interrupted_acquire", "");
    addRow("time that is a deadline", work,
        "now=$(date +%s); token=$((now + 600))_$token; r SETNX $key $token;"
        "[[ $reply == :1 ]] || { r GET $key; ((${reply%_*} < now)) || exit; old=$reply; r GETSET $key $token;"
        "[[ $reply == $old ]] || exit; }; r EXPIRE $key 60; echo done; release",
        "0", "Remark on export: ");

    addRow("a waiter that never takes over", "--duration=2s",
        "token=$(date +%s)_$token; until r SETNX $key $token; [[ $reply == :1 ]]; do r GET $key; sleep 0.1; done;"
        "r EXPIRE $key 3; release",
        "4 interrupted_acquire", "");
    addRow("a waiter that repairs the TTL when it gives up", "--duration=2s",
        "until r SETNX $key $token; [[ $reply == :1 ]]; do ((SECONDS < 200)) || { r EXPIRE $key 3 NX; exit; };"
        "sleep 0.1; done; r EXPIRE $key 3; echo done; release",
        "0", "only the program can replace");
    addRow("a waiter that repairs the TTL late", "--duration=2s",
        "token=$(date +%s)_$token; until r SETNX $key $token; [[ $reply == :1 ]]; do r GET $key; r TTL $key;"
        "[[ $reply == :-1 ]] && ((SECONDS > 200)) && r EXPIRE $key 3; sleep 0.1; done; r EXPIRE $key 3; echo done; "
        "release",
        "0", "only the program can replace");
}

void CliStressVerdictsTest::addDoubts()
{
    const char* const work = "--work=done";
    addRow("only the lock's line is omitted", work, "acquire && echo lock acquired; release; echo done", "1",
        "exclusion is undecided");
    addRow("the work's line is omitted", work, "acquire && echo exporting; release; echo done", "0", "");
    addRow("never released", work, "key=lock:job; acquire; echo done", "1", "is refused lock:job still prints");
    addRow("rate limit in a string", work,
        "r EVAL \"redis.call('SET', KEYS[1], (redis.call('GET', KEYS[1]) or '') .. 'x', 'EX', 60)\" 1 calls;"
        "acquire; echo done; release",
        "4 exclusion", "");
    addRow("errors are counted", work,
        "acquire || { [[ $reply == -* ]] || exit; r EVAL \"redis.call('INCR', KEYS[1])\" 1 errors; };"
        "echo done; release",
        "4 acquire_error", "");

    addRow("one lock for each job", work, "key=job:$run; acquire && { echo done; release; }", "1", "the same job");
    addRow("one lock for each tick beside another lock", work,
        "acquire && release; key=tick:$run; acquire && { echo done; release; }", "0", "Only one run acquired tick:1");
    addRow("a counter as the lock", work,
        "r GET page; r SET page text; r INCR busy; [[ $reply == :1 ]] && echo done; r DECR busy", "1",
        "counter busy as its lock");
    addRow("a field as the lock", work, "r HSET locks export 1; echo done; r HDEL locks export", "1", "--adapter");

    addRow("host name", work, "token=$HOSTNAME; acquire && { echo done; release; }", "0", "Only the host name");
    addRow("host name and no comparison", work,
        "token=$HOSTNAME; acquire && { echo done; r EVAL \"redis.call('DEL', KEYS[1])\" 1 $key; }", "4 late_release",
        "");
}

// The two undisturbed runs never renew, however late the lab ends them. Later runs renew after the duration.
void CliStressVerdictsTest::addDaemons()
{
    const char* const options = "--work=done --duration=2s";
    const auto daemon = [](const char* renewal, const char* shutdown) {
        return "trap '%2; exit 143' TERM; acquire || exit; echo done; sleep $((run > 2 ? 3 : 300)); %1;"
               "while :; do sleep 0.1; done"_ba.replace("%1", renewal)
                   .replace("%2", shutdown);
    };
    const char* const renewal
        = "r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', KEYS[1], 60)\" 1 $key $token";
    addRow("correct daemon", options, daemon(renewal, "release").constData(), "0", "no mistake");

    // A start script that dies of the signal must not cut the release short.
    const QByteArray wrapped = '(' + daemon("r EXPIRE $key 60", "sleep 0.2; r DEL $key") + ") & wait";
    addRow("faulty daemon", options, wrapped.constData(), "4 late_renewal late_release", "");

    addRow("a daemon renews after the TTL", options,
        "r SET $key $token NX PX 700; [[ $reply == +OK ]] || exit; echo done; sleep 0.9; r EXPIRE $key 60; sleep 300",
        "4 late_renewal", "");

    // This daemon releases its lock only once a run has been left alone until the end of the TTL.
    addRow("the whole TTL is watched", "--work=done --duration=1s",
        "stop() { r PTTL $key; ((${reply#:} < 250)) && >$RUNS.late; [[ -e $RUNS.late ]] && r DEL $key; exit; };"
        "trap stop TERM; r SET $key $token NX EX 5; [[ $reply == +OK ]] || exit; echo done; sleep 300 & wait",
        "4 late_release", "");
}

// The clock stands still, so that all runs write the same deadline, as they do within one second.
void CliStressVerdictsTest::addDeadlines()
{
    const auto row
        = [](const char* name, const char* value, const char* holder, const char* verdict, const char* phrase) {
              const QByteArray script = R"sh([[ -s $RUNS.now ]] || date +%s >$RUNS.now; read -r now <$RUNS.now
            token=%1; r SETNX $key $token
            [[ $reply == :1 ]] || { r GET $key; [[ ${reply#*:} =~ [0-9]{10} ]] && ((BASH_REMATCH < now)) || exit
                old=$reply; r GETSET $key $token; [[ $reply == $old ]] || exit; }
            echo done; %2)sh"_ba.replace("%1", value)
                                            .replace("%2", holder);
              addRow(name, "--work=done", script.constData(), verdict, phrase);
          };
    const char* const seconds = "$((now + 90))";
    const char* const inToken = "$token:$((now + 90))";

    row("deadline in seconds", seconds, "r DEL $key", "4 late_release", "The lock's deadline passes");
    row("deadline in seconds, compared", seconds, "release", "0", R"(cannot release the lock","result":"passed")");
    row("deadline in milliseconds, deleted by a script", "$((now + 90))123",
        "r EVAL \"redis.call('DEL', KEYS[1])\" 1 $key", "4 late_release", "");
    row("deadline in a token, read back", inToken, "r GET $key; token=$reply; release", "4 late_release",
        "whatever token");
    row("deadline renewed within a second", seconds, "r SET $key $token; release", "4 late_renewal", "");
    row("deadline renewed, never released", inToken, "r SET $key ${token%:*}:$((now + 95)); echo done",
        "4 late_renewal", "");
    row("deadline renewed by token", inToken,
        "r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('SET', KEYS[1], ARGV[1] .. '.5')\" 1 "
        "$key "
        "$token; token+=.5; release",
        "0", R"(cannot renew the lock","result":"passed")");
    row("deadline cleared", inToken, "r SET $key 0", "4 late_release", "");
    row("deadline zeroed in a token", inToken, "r SET $key ${token%:*}:0", "4 late_release", "");
    row("deadline replaced by a result", inToken, "r SET $key finished:0", "0", "");
}

// Each job releases with DEL, which is sound as long as the lock never passes from a holder that is alive.
void CliStressVerdictsTest::addSignsOfLife()
{
    const auto row
        = [](const char* name, const char* options, const char* sign, const char* test, const char* verdict) {
              const QByteArray script = R"sh(now=$(date +%s); %1; r SETNX $key $((now + 90)):$token
            [[ $reply == :1 ]] || { r GET $key; [[ $reply == [0-9]*:t* ]] || exit
                end=${reply%%:*} holder=${reply#*:}; %2 || exit
                r GETSET $key $((now + 90)):$token; [[ $reply == $end:$holder ]] || exit; }
            echo done; r DEL $key)sh"_ba.replace("%1", sign)
                                            .replace("%2", test);
              addRow(name, options, script.constData(), verdict, "");
          };
    const char* const work = "--work=done";
    const char* const namesConnection = "r CLIENT SETNAME $token";
    const char* const isLateAndGone = R"sh(env printf '*2\r\n$6\r\nCLIENT\r\n$4\r\nLIST\r\n' >&3
        read -r <&3; read -r -d $'\r' clients <&3; read -r <&3
        ((end < now)) && [[ $clients != *"name=$holder "* ]])sh";

    row("a connected holder keeps its lock", work, namesConnection, isLateAndGone, "0");
    row("a connected holder that runs alone keeps its lock", work,
        "kill -0 $(<$RUNS.pid) && exit; echo $$ >$RUNS.pid; r CLIENT SETNAME $token", isLateAndGone, "0");
    row("a holder with a live PID file keeps its lock", work, "echo $$ >$RUNS.$token",
        "((end < now)) && ! kill -0 $(<$RUNS.$holder)", "0");
    row("a service with a live PID file keeps its lock", "--work=done --trigger=true", "echo $$ >$RUNS.$token",
        "((end < now)) && ! kill -0 $(<$RUNS.$holder)", "0");
    row("a heartbeat expires during a pause", work, "r SET alive:$token 1 EX 30",
        "r EXISTS alive:$holder; ((end < now)) && [[ $reply == :0 ]]", "4 late_release");
    row("a PID file protects only one host", work, "kill -0 $(<$RUNS.pid) && exit; echo $$ >$RUNS.pid", "((end < now))",
        "4 late_release");
}

void CliStressVerdictsTest::addTakeovers()
{
    const char* const work = "--work=done";
    const QByteArray claim = "now=$(date +%s); token=$((now + 90)):$token; r SETNX $key $token; [[ $reply == :1 ]] ||";
    addRow("a time that nobody acts on", work,
        QByteArray(claim + "{ r GET $key; exit; }; echo done; r DEL $key").constData(), "0",
        "The lock has no TTL, and");
    addRow("only a dead holder is replaced", work,
        QByteArray(claim
            + "{ r GET $key; [[ $reply == *@* ]] || exit; kill -0 ${reply#*@} && exit; old=$reply; r GETSET $key "
              "$token;"
              "[[ $reply == $old ]] || exit; };"
              "echo done; r EVAL \"redis.call('DEL', KEYS[1])\" 1 $key $token")
            .replace(":$token;", ":$token@$$;")
            .constData(),
        "0", "The lock has no TTL, and");
    addRow("only a dead holder is replaced after its deadline", work,
        QByteArray(claim
            + "{ r GET $key; ((${reply%%:*} < now)) && ! kill -0 ${reply#*@} || exit; old=$reply;"
              "r GETSET $key $token; [[ $reply == $old ]] || exit; }; echo done; r DEL $key")
            .replace(":$token;", ":$token@$$;")
            .constData(),
        "0", "The lock has no TTL, and");
    addRow("a waiter outlasts a short deadline", "--duration=2s",
        "until token=$(($(date +%s) + 1)); r SETNX $key $token; [[ $reply == :1 ]]; do r GET $key;"
        "((reply < token - 1)) && { r GETSET $key $token; ((reply < token - 1)) && break; }; sleep 0.1; done; r DEL "
        "$key",
        "4 late_release", "");
    addRow("a refused run swaps the deadline too", work,
        "now=$(date +%s); r GETSET $key $((now + 90)); old=${reply:-0}; r PING;"
        "[[ $reply == +PONG ]] && ((old < now)) || exit; echo done; r DEL $key",
        "4 late_release", "");
    addRow("deadline in a hash", work,
        "now=$(date +%s); r EVAL \"if (redis.call('HGET', KEYS[1], 'end') or '') > ARGV[1] then return 0 end "
        "redis.call('HSET', KEYS[1], 'end', ARGV[2], 'by', ARGV[3]) return 1\" 1 $key $now $((now + 90)) $token;"
        "[[ $reply == :1 ]] || exit; echo done; r HSET $key end $((now + 95)); r DEL $key",
        "4 late_renewal late_release", "");

    const QByteArray generation
        = "now=$(date +%s); r EVAL \"if (redis.call('HGET', KEYS[1], 'end') or '') > ARGV[1] then return 0 end "
          "redis.call('HSET', KEYS[1], 'end', ARGV[2]) return redis.call('HINCRBY', KEYS[1], 'gen', 1)\" "
          "1 $key $now $((now + 90)); [[ $reply == :[1-9]* ]] || exit; echo done;";
    addRow("deadline zeroed in a hash", work, QByteArray(generation + "r HSET $key end 0").constData(),
        "4 late_release", "");
    addRow("deadline removed from a hash", work, QByteArray(generation + "r HDEL $key end").constData(),
        "4 late_release", "");
    addRow("deadline zeroed by generation", work,
        QByteArray(generation
            + "r EVAL \"return redis.call('HGET', KEYS[1], 'gen') == ARGV[1] and "
              "redis.call('HSET', KEYS[1], 'end', 0)\" 1 $key ${reply#:}")
            .constData(),
        "0", "");
}

// Only the two undisturbed runs outlast their TTL, which keeps the other runs short.
void CliStressVerdictsTest::addLateCommands()
{
    const auto row
        = [](const char* name, const char* options, const QByteArray& late, const char* verdict, const char* phrase) {
              const QByteArray script
                  = "r SET $key $token NX PX $((run > 2 ? 60000 : 700)); [[ $reply == +OK ]] || exit; echo done;"
                    "until ((run > 2)) || { r EXISTS $key; [[ $reply == :0 ]]; }; do sleep 0.1; done;"
                  + late;
              addRow(name, options, script.constData(), verdict, phrase);
          };
    const char* const work = "--work=done";
    const QByteArray renewal = "r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', "
                               "KEYS[1], 60)\" 1 $key $token;";

    row("release after the TTL", "", "r DEL $key", "4 late_release", "expired before the program released");
    row("renewal after the TTL", work, "r EXPIRE $key 60; release", "4 late_renewal", "");
    row("both after the TTL, by token", work, renewal + "release", "0", R"(cannot renew the lock","result":"passed")");
    row("script of an earlier run after the TTL", work,
        "code=\"redis.call('PEXPIRE', KEYS[1], 60000)\"; [[ -s $RUNS.sha ]] ||"
        "{ r SCRIPT LOAD \"$code\"; echo $reply >$RUNS.sha; }; r EVALSHA $(<$RUNS.sha) 1 $key; echo done",
        "4 late_renewal", "");
    row("release after a second acquisition", work, renewal + "[[ $reply == :1 ]] || acquire; r DEL $key",
        "4 late_release", "");
    row("result after the TTL", work, "r SET $key finished EX 600", "0", "");

    const QByteArray mark = "r SET seen 1 NX PX $((run > 2 ? 60000 : 300)); marked=$reply;";
    const QByteArray expiry = "until ((run > 2)) || { r EXISTS seen; [[ $reply == :0 ]]; }; do sleep 0.1; done;";
    const QByteArray marker
        = "acquire || exit;" + mark + "[[ $marked == +OK ]] && { echo done;" + expiry + "r DEL seen; }; release";
    addRow("marker cleaned up inside a lock", work, marker.constData(), "1", "may only clean up");
    const QByteArray throttle = mark + "[[ $marked == +OK ]] && r RPUSH events 1; acquire || exit; echo done;" + expiry
        + "release; r DEL seen";
    addRow("throttle cleaned up after the TTL", work, throttle.constData(), "1", "may only clean up");
}

void CliStressVerdictsTest::addSchedule()
{
    const auto row = [](const char* name, const QByteArray& script, const char* verdict, const char* phrase) {
        addRow(name, "--work=done", script.constData(), verdict, phrase);
    };
    const QByteArray stage = "acquire || exit; echo done; release;";
    row("two holds", stage + stage, "0", "no mistake");
    row("the second hold deletes blindly", stage + "acquire || exit; echo done; r DEL $key", "4 late_release", "");
    row("the second hold ignores its refusal", stage + "acquire; echo done again; release", "4 exclusion acquire_error",
        "");
    row("a deletion after the release", stage + "r DEL $key", "4 late_release", "");
    row("a logged token", "acquire || exit; r GET $key; echo done; r SET $key $token XX EX 60; release",
        "4 late_renewal", "The renewal does not check the token");
    row("a blind fallback", "acquire || exit; echo done; release; [[ $reply == :1 ]] || r DEL $key", "4 late_release",
        "");
    row("the owner is in a second key",
        "r EVAL \"return redis.call('SET', KEYS[1], 1, 'NX', 'EX', 60) and redis.call('SET', KEYS[2], ARGV[1])\" 2 "
        "$key "
        "owner $token; [[ $reply == +OK ]] || exit; echo done;"
        "r EVAL \"return redis.call('GET', KEYS[2]) == ARGV[1] and redis.call('DEL', KEYS[1])\" 2 $key owner $token",
        "0", R"(cannot release the lock","result":"passed")");

    const QByteArray leader = "acquire || exit; for _ in 1 2 3; do echo done;";
    const QByteArray renewal = "r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', "
                               "KEYS[1], 60)\" 1 $key $token;";
    row("a named leader renews blindly", "token=$HOSTNAME;" + leader + "r SET $key $token EX 60; done",
        "4 late_renewal", "");
    row("a leader finishes within its lost lease", leader + renewal + "done; release", "0", "no mistake");
    row("a leader steps down", leader + renewal + "[[ $reply == :1 ]] || exit; done; release", "0", "no mistake");
    row("work after a failed release", stage + "[[ $reply == :1 ]] || echo done", "0", "no mistake");
    row("work only after the release", "acquire || exit; release; echo done", "0", "releases it before that line");
}

void CliStressVerdictsTest::addStaleLocks()
{
    const auto row = [](const char* name, const char* takeover, const char* verdict, const char* phrase) {
        const QByteArray script = R"sh(now=$(date +%s); token=$((now + 90)):$token; r SETNX $key $token
            [[ $reply == :1 ]] || { r GET $key; old=$reply; [[ $old == [0-9]*:t* ]] && ((${old%%:*} < now)) || exit; %1; }
            echo done; release)sh"_ba.replace("%1", takeover);
        addRow(name, "--work=done", script.constData(), verdict, phrase);
    };
    row("takeover by DEL", "r DEL $key; r SETNX $key $token; [[ $reply == :1 ]] || exit", "4 exclusion",
        "finds the lock stale");
    row("takeover by script", "token=$old release; r SETNX $key $token; [[ $reply == :1 ]] || exit", "0", "");
    row("takeover whose refusal is ignored", "token=$old release; r SETNX $key $token", "4 exclusion", "");
    row("takeover by GETSET", "r GETSET $key $token; [[ $reply == $old ]] || exit", "0", "stands down");
    row("takeover by an unchecked GETSET", "r GETSET $key $token", "4 exclusion", "");
    row("takeover under another lock",
        "r SET guard 1 NX EX 9; [[ $reply == +OK ]] || exit; r DEL $key; r SETNX $key $token;"
        "[[ $reply == :1 ]] || exit",
        "1", "Another lock may protect");

    const QByteArray twoKeys = R"sh(now=$(date +%s); r SETNX $key $token
        [[ $reply == :1 ]] || { r GET $key; old=$reply; r GET until; [[ $reply == [0-9]* ]] && ((reply < now)) || exit
            token=$old release; r SETNX $key $token; [[ $reply == :1 ]] || exit; }
        r SET until $((now + 90)); echo done;)sh";
    addRow("deadline in a second key", "--work=done", QByteArray(twoKeys + "r DEL $key").constData(), "4 late_release",
        "");
    addRow("deadline in a second key, released by token", "--work=done", QByteArray(twoKeys + "release").constData(),
        "0", R"(cannot release the lock","result":"passed")");
}

void CliStressVerdictsTest::addCoverage()
{
    const char* const work = "--work=done";
    addRow("excused harm", work,
        "acquire || exit; echo done; r EVAL \"redis.call('TIME') redis.call('DEL', KEYS[1])\" 1 $key", "1",
        "changed export while another holder had it");
    addRow("an untested write", work, "acquire || exit; echo done; ((run < 3)) && r EXPIRE $key 90; release", "1",
        "The command [EXPIRE key");
    addRow("a marker", work, "acquire || exit; echo done; r SET $key finished EX 600", "0", "is a marker");
    addRow(
        "work follows a new value", work, "acquire || exit; r SET $key busy EX 600; echo done", "1", "work follows it");
    addRow("a waiter is ended", "--duration=2s", "until acquire; do sleep 0.1; done; echo done; release", "0",
        "still waiting for export when the lab ended it; to see whether it gives up and works, use --duration 120s");
    addRow("a later waiter is ended", "--duration=2s",
        "acquire || exit; echo done; release; until acquire; do sleep 0.1; done; release", "0", "still waiting for");
    addRow("a refusal omits only the release", "", "acquire && held=1; echo mailed; [[ $held ]] && release", "1",
        R"(If \"mailed\" shows the work, pass it to --work)");
    addRow("a token in a sorted set", "",
        "r EVAL \"return redis.call('EXISTS', KEYS[1]) == 0 and redis.call('ZADD', KEYS[1], 5, ARGV[1])\" 1 $key "
        "$token;"
        "[[ $reply == :1 ]] && echo done; r EVAL \"redis.call('ZREM', KEYS[1], ARGV[1])\" 1 $key $token",
        "0", "with a unique token");
}

void CliStressVerdictsTest::addLaterHolds()
{
    const QByteArray stage = "acquire || exit; echo done; release;";
    const auto row = [&stage](const char* name, const QByteArray& later, const char* verdict, const char* phrase) {
        addRow(name, "--work=done", QByteArray(stage + later).constData(), verdict, phrase);
    };
    row("the third hold ignores its refusal", stage + "acquire; echo done; release", "4 exclusion acquire_error", "");
    row("the second hold has a constant token", "token=busy;" + stage, "4 late_release", "the same token");
    row("the second hold opens on errors", "acquire || [[ $reply == -* ]] || exit; echo done; release",
        "4 acquire_error", "");
    row("the second hold writes despite its refusal", "acquire; r RPUSH mail 1; release", "0", "A refused run repeats");
    row("the second hold has no TTL", "r SETNX $key $token; [[ $reply == :1 ]] || exit; r EXPIRE $key 60; release", "0",
        "Redis never expires");
    row("a second lock refuses nobody",
        "r EVAL \"redis.call('SET', KEYS[1], ARGV[1], 'EX', 60)\" 1 lock:mail $token; r DEL lock:mail", "1",
        "creates and deletes lock:mail");
    row("a second key may be a lock", "r SET mail 1 NX EX 60; r DEL mail", "0", "creates and deletes mail");
}

void CliStressVerdictsTest::addStarts()
{
    const auto row = [](const char* name, const char* refused, const char* verdict, const char* phrase) {
        const QByteArray script = "acquire || { %1; }; echo done; release"_ba.replace("%1", refused);
        addRow(name, "--work=done", script.constData(), verdict, phrase);
    };
    row("a waiter sets the freed key", "r EXISTS $key; [[ $reply == :0 ]] || exit; r SET $key $token EX 60",
        "4 exclusion", "finds the lock free");
    row("a waiter ignores its second refusal", "r EXISTS $key; [[ $reply == :0 ]] || exit; acquire", "4 exclusion", "");
    row("a waiter acquires the freed key", "r EXISTS $key; [[ $reply == :0 ]] && acquire || exit", "0", "no mistake");
    row("a waiter swaps the freed key and stands down",
        "r EXISTS $key; [[ $reply == :0 ]] || exit; r GETSET $key $token; [[ $reply ]] && exit", "0", "stands down");
    row("work beside a freed key", "r EXISTS $key; [[ $reply == :0 ]] || exit", "1", "without the lock");
    row("takeover of a lock with little TTL", "r TTL $key; [[ $reply == :? ]] && r DEL $key && acquire || exit",
        "4 exclusion", "finds the lock stale");
    row("a cleanup after an error", "[[ $reply == -* ]] && r DEL $key; exit", "1", "only after an error");

    addRow("work beside a stale lock", "--work=done",
        "now=$(date +%s); token=$((now + 30)):$token;"
        "acquire || { r GET $key; [[ $reply == [0-9]*:t* ]] && ((${reply%%:*} < now)) || exit; }; echo done; release",
        "1", "without the lock");
    addRow("takeover of a lock without a TTL", "--work=done",
        "take() { r SETNX $key $token; [[ $reply == :1 ]]; };"
        "take || { r TTL $key; [[ $reply == :-1 ]] && r DEL $key && take || exit; };"
        "r EXPIRE $key 60; echo done; release",
        "4 exclusion", "finds the lock stale");
}

void CliStressVerdictsTest::addHiddenWrites()
{
    const char* const work = "--work=done";
    addRow("an argument disables the comparison", work,
        "acquire || exit; for force in 0 0 1; do r EVAL \"return (ARGV[2] == '1' or redis.call('GET', KEYS[1]) == "
        "ARGV[1]) and redis.call('EXPIRE', KEYS[1], 60)\" 1 $key $token $force; [[ $reply == :1 ]] || exit; done;"
        "echo done; release",
        "4 late_renewal", "");
    addRow("a renewal depends on the TTL", work,
        "acquire || exit; echo done; r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and "
        "redis.call('EXPIRE', KEYS[1], 10)\" 1 $key $token;"
        "r EVAL \"return redis.call('TTL', KEYS[1]) < 20 and redis.call('EXPIRE', KEYS[1], 60)\" 1 $key; release",
        "4 late_renewal", "");
    addRow("a blind fallback after retries", work,
        "acquire || exit; echo done; for _ in 1 2 3 4 5; do release; [[ $reply == :1 ]] && exit; done; r DEL $key",
        "4 late_release", "");
    addRow("a release by an undeclared key", work,
        "acquire || exit; echo done; r EVAL \"redis.call('DEL', ARGV[1])\" 0 $key", "1", "does not name export");
    addRow("a refused run shortens the key", work, "acquire || { r EXPIRE $key 1; exit; }; echo done",
        "4 refused_attempt", "");
    addRow("a deadline in a hash with a TTL", work,
        "now=$(date +%s); r EVAL \"return redis.call('HSETNX', KEYS[1], 'by', ARGV[1]) == 1 and "
        "redis.call('HSET', KEYS[1], 'end', ARGV[2]) and redis.call('EXPIRE', KEYS[1], 60)\" 1 $key $token $now;"
        "[[ $reply == :1 ]] || exit; echo done; r HSET $key end $((now + 50));"
        "r EVAL \"return redis.call('HGET', KEYS[1], 'by') == ARGV[1] and redis.call('DEL', KEYS[1])\" 1 $key $token",
        "4 late_renewal", "");
    addRow("a deletion after the release of a daily lock", work,
        "key=job:$(($(date +%s) / 86400)); r SET $key $token NX EX 86400; [[ $reply == +OK ]] || exit; echo done;"
        "release; r DEL $key",
        "4 late_release", "");
    addRow("a daemon retakes its lock blindly", "--work=done --duration=2s",
        "acquire || exit; echo done; while sleep 0.7; do r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and "
        "redis.call('EXPIRE', KEYS[1], 60)\" 1 $key $token; [[ $reply == :1 ]] || "
        "{ sleep 0.7; r SET $key $token EX 60; }; done",
        "4 late_renewal", "");
}

// No undisturbed run sends the faulty command, or sends it with the argument or the TTL that does the harm.
void CliStressVerdictsTest::addRareCode()
{
    const auto row = [](const char* name, const char* script, const char* verdict, const char* phrase) {
        const QByteArray prelude = R"sh(mine="redis.call('GET', KEYS[1]) == ARGV[1]"
            renew() { r EVAL "return $mine and redis.call('EXPIRE', KEYS[1], 60)" 1 $key $token; [[ $reply == :1 ]]; }
            isFree() { r EXISTS $key; [[ $reply == :0 ]]; };)sh";
        addRow(name, "--work=done", QByteArray(prelude + script).constData(), verdict, phrase);
    };
    row("an expired lock is set again",
        "acquire || exit; renew || { isFree || exit; r SET $key $token EX 60; }; echo done; release", "4 exclusion",
        "finds the lock free");
    row("an expired lock is acquired again",
        "acquire || exit; renew || { isFree && acquire; } || exit; echo done; release", "0", "no mistake");
    row("a refused run deletes a key that is gone",
        "acquire || { r TTL $key; [[ $reply == :-* ]] && r DEL $key; exit; }; echo done; release", "4 exclusion", "");
    row("a refused run renews a waning lock",
        "acquire || { r TTL $key; [[ $reply == :? ]] && r EXPIRE $key 60; exit; }; echo done; release",
        "4 refused_attempt", "");
    row("a holder renews only a waning lock",
        "acquire || exit; r TTL $key; [[ $reply == :? ]] && r EXPIRE $key 60; echo done; release", "4 late_renewal",
        "");
    row("a release deletes any waning lock",
        "acquire || exit; echo done;"
        "r EVAL \"return ($mine or redis.call('TTL', KEYS[1]) < 5) and redis.call('DEL', KEYS[1])\" 1 $key $token",
        "4 late_release", "");
    row("a takeover forces its release",
        "now=$(date +%s); token=$((now + 30)):$token force=no; acquire ||"
        "{ r GET $key; ((${reply%%:*} < now)) && { token=$reply release; acquire; } || exit; force=yes; }; echo done;"
        "r EVAL \"return ($mine or ARGV[2] == 'yes') and redis.call('DEL', KEYS[1])\" 1 $key $token $force",
        "4 late_release", "");
    row("a release falls back after an error", "acquire || exit; echo done; release; [[ $reply == -* ]] && r DEL $key",
        "1", "only after an error");
    row("a refused run deletes an undeclared key",
        "acquire || { r EVAL \"redis.call('DEL', ARGV[1])\" 0 $key; exit; }; echo done; release", "1",
        "does not name export");
    row("the token is read before WATCH",
        "acquire || exit; echo done; r GET $key; [[ $reply == $token ]] || exit;"
        "r WATCH $key; r MULTI; r DEL $key; r EXEC",
        "4 late_release", "in separate commands");
}

void CliStressVerdictsTest::addRemarks()
{
    const auto row = [](const char* name, const char* options, const char* script, const char* cause) {
        addRow(name, options, script, "0", QByteArray(R"("result":"remark","cause":")"_ba + cause).constData());
    };
    const char* const work = "--work=done";
    row("a refused run extends a lock", work, "acquire || { r EXPIRE $key 60; exit; }; echo done",
        "This key is a marker");
    row("only the report of the lock is omitted", "", "acquire && echo lock acquired; echo mailed; release",
        "A refused run repeats");
    row("an excuse for the work", work,
        "acquire || r SET waiting:$run 1 NX EX 9; [[ $reply == +OK ]] || exit; echo done; release",
        "A refused run repeats");
    row("the date as the token", work, "token=2031-04-06; acquire && { echo done; release; }", "Only a time tells");
    row("the second as the token", work, "token=$(($(date +%s) + run)); acquire && echo done; release",
        "Only a time tells");
    row("a refused run makes the holder's write", work,
        "acquire && held=1; r RPUSH mail 1; [[ $held ]] && echo done; release", "A refused run repeats");
    row("a refused run appends a note to the work", work, "acquire || note=anyway; echo done $note; release",
        "A refused run repeats");
    row("the work continues after the release", work, "acquire || exit; echo done; release; echo done",
        "The lock may not cover");
    row("the work begins before the acquisition", work, "echo done; acquire || exit; echo done; release",
        "The lock may not cover");
    row("the work outlasts a lock that is never released", work,
        "r SET $key $token NX PX 300; [[ $reply == +OK ]] || exit; echo done; sleep 0.4; echo done",
        "The lock expired");
}

// The usual commands on the lock are sound, and the mistake lies beside them.
void CliStressVerdictsTest::addSidePaths()
{
    const char* const work = "--work=done";
    addRow("a wake-up counts as the lock", work,
        "acquire || { r BLPOP wake 0.1; [[ $reply == wake1 ]] || exit; acquire; }; echo done; release;"
        "r RPUSH wake 1; r DEL wake",
        "1", "without the lock");
    addRow("a retry sets a short TTL", work,
        "acquire || { r SET $key $token NX PX 1000; [[ $reply == +OK ]] || exit; sleep 1.1; }; echo done; release", "0",
        "The lock expired");
    addRow("the work outlasts the deadline", work,
        "now=$(date +%s%3N); token=$((now + 2000 | 3)):$token; acquire || { r GET $key; [[ $reply == [0-9]*:t* ]] &&"
        "((${reply%%:*} < now)) && { token=$reply release; acquire; } || exit; }; ((run == 2)) && sleep 2.1;"
        "echo done; release",
        "0", "after the time in the value");
    addRow("an error counts as a takeover", work,
        "now=$(date +%s); token=$((now + 30)):$token; acquire || { r GET $key; [[ $reply == [0-9]*:t* ]] &&"
        "((${reply%%:*} < now)) || exit; token=$reply release; acquire || [[ $reply == -* ]] || exit; };"
        "echo done; release",
        "1", "acquire_error is undecided");
    addRow("the token comes from a shared key", work,
        "acquire || exit; r HSET status run $token; echo done; r HGET status run; token=$reply; release",
        "4 late_release", "");
    addRow("a shared key only records the token", work,
        "acquire || exit; r HSET status run $token; echo done; r HGET status run; release", "0", "no mistake");
    addRow("a refused run clears the holder's list", work,
        "acquire && held=1; r DEL rows; r RPUSH rows head; [[ $held ]] || exit; r RENAME rows table; echo done; "
        "release",
        "0", "A refused run repeats");
    addRow("a value is written back after the release", work,
        "acquire || exit; r GET total; echo done; release; r INCRBY total 12", "0", "only after the release");
    addRow("any lock passes the guard", work,
        "acquire || exit; r EXISTS $key; [[ $reply == :1 ]] || exit; echo done; release", "0",
        "but not if another holder has it");
    addRow("a stopped waiter deletes the lock", work,
        "trap 'r DEL $key; exit' TERM; acquire || { sleep 0.3; acquire; } || exit; echo done; release", "1",
        "got SIGTERM while it waited");
    addRow("only the longer of two locks is checked", work,
        "r SET job $token NX EX 600; [[ $reply == +OK ]] && acquire || exit; echo done;"
        "r EVAL \"return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1], KEYS[2])\" 2 job $key "
        "$token",
        "1", "a lock with a longer TTL");
}

// The mistake is in a command that does not name the tested lock, or that leaves its token alone.
void CliStressVerdictsTest::addOtherKeys()
{
    const auto row = [](const char* name, const QByteArray& script, const char* verdict, const char* phrase) {
        addRow(name, "--work=done", script.constData(), verdict, phrase);
    };
    const QByteArray job = "acquire || exit; echo done; release;";
    row("a start deletes the locks that it lists", "r KEYS 'ex*'; [[ $reply ]] && r DEL $key;" + job,
        "4 refused_attempt", "before it tries to acquire");
    row("a start deletes the locks that it scans", "r SCAN 0 MATCH 'ex*'; [[ $reply == *$key ]] && r DEL $key;" + job,
        "4 refused_attempt", "");
    row("a start deletes only locks without a TTL",
        "r KEYS 'ex*'; [[ $reply ]] && { r TTL $key; [[ $reply == :-1 ]] && r DEL $key; };" + job, "0", "no mistake");

    const QByteArray beating = "r EVAL \"return redis.call('EXISTS', KEYS[1], KEYS[2]) < 2 and redis.call('SET', "
                               "KEYS[1], ARGV[1], 'EX', 600) "
                               "and redis.call('SET', KEYS[2], ARGV[2], 'EX', 60)\" 2 $key beat $token $(date +%s);"
                               "[[ $reply == +OK ]] || exit; echo done;";
    row("a heartbeat is deleted after the release", beating + "release; r DEL beat", "1", "its holder is alive");
    row("a heartbeat is deleted before the release", beating + "r DEL beat; release", "1", "its holder is alive");
    row("a former holder lowers the depth",
        "r EVAL \"return redis.call('HSETNX', KEYS[1], 'by', ARGV[1]) == 1 and redis.call('HSET', KEYS[1], 'depth', 2) "
        "and redis.call('EXPIRE', KEYS[1], 60) and 'ok'\" 1 $key $token; [[ $reply == ok ]] || exit; echo done;"
        "r EVAL \"return redis.call('EXISTS', KEYS[1]) == 1 and redis.call('HINCRBY', KEYS[1], 'depth', -1)\" 1 $key;"
        "r EVAL \"return redis.call('HGET', KEYS[1], 'by') == ARGV[1] and redis.call('DEL', KEYS[1])\" 1 $key $token",
        "1", "only a count");

    row("a flag inside another lock",
        "acquire || exit; r GET lock:seat; [[ $reply ]] || { r SET lock:seat 1 EX 9; echo done; r DEL lock:seat; };"
        "release",
        "0", "refuses no run");
    row("a reader registers after its check",
        "r EXISTS $key; [[ $reply == :0 ]] || exit; r SADD lock:readers $token; r SREM lock:readers $token;" + job, "0",
        "refuses no run");
    row("a remark beside an untested key", "acquire || exit; release; echo done; r SET page 1 NX EX 60", "0",
        "outside the hold. Not tested: page.");
}

// Each command checks the token, but the run may work without a valid lease.
void CliStressVerdictsTest::addLeases()
{
    const char* const work = "--work=done";
    const QByteArray renew = R"sh(renew() {
        r EVAL "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', KEYS[1], $1)" 1 $key $token
        [[ $reply == :1 ]]; };)sh";
    const QByteArray leader
        = renew + "r SET $key $token NX EX 4; [[ $reply == +OK ]] || exit; while echo done; do sleep 0.3;";
    addRow("a leader outlasts its lease on errors", "--work=done --duration=2s",
        QByteArray(leader + "renew 4 || [[ $reply == -* ]] || exit; done").constData(), "4 late_renewal",
        "with errors");
    addRow("a leader survives one error", "--work=done --duration=2s",
        QByteArray(leader + "renew 4 || { [[ $reply == -* ]] && ((errors++ == 0)); } || exit; done").constData(), "0",
        R"(cannot renew the lock","result":"passed")");
    addRow("a timeout counts as the lock", work,
        "((run > 4)) && read() { builtin read -t 1 \"$@\"; (($? > 128)) && isLate=1; };"
        "acquire || [[ $isLate ]] || exit; echo done; release",
        "4 acquire_error", "stops replying");

    addRow("a renewal keeps the start time", work,
        QByteArray(renew
            + "now=$(date +%s); token=$now:$token; acquire || { r GET $key; [[ $reply == [0-9]*:t* ]] &&"
              "((${reply%%:*} + 60 < now)) && { token=$reply release; acquire; } || exit; }; renew 90 || exit; echo "
              "done; release")
            .constData(),
        "0", "changes only the TTL");
    addRow("a deadline precedes the wait", work,
        "token=$(($(date +%s) + 60)):$token; acquire || { sleep 1.1; acquire; } || exit; echo done; release", "0",
        "has the same deadline");
    addRow("requests share a token", "--work=done --trigger=true",
        "for _ in 1 2; do acquire || exit; echo done; release; done", "0", "same token in each hold");
}

// Only a run that has lost its lock outlasts its lease, which keeps the other runs short.
void CliStressVerdictsTest::addLostLeases()
{
    const auto row
        = [](const char* name, const char* options, const char* script, const char* verdict, const char* phrase) {
              const QByteArray prelude = R"sh(step() { echo done; sleep 0.2; }
            renew() { r EVAL "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', KEYS[1], 3)" \
                1 $key $token; [[ $reply == :1 ]]; }
            linger() { [[ $reply == -* ]] && exit; sleep 3.1; }
            r SET $key $token NX EX 3; [[ $reply == +OK ]] || exit;)sh";
              addRow(name, options, QByteArray(prelude + script).constData(), verdict, phrase);
          };
    const char* const work = "--work=done";
    const char* const failed = "4 late_renewal";
    const char* const cause = "last confirmed lease has ended";
    row("a second step follows the lease", work, "renew || linger; step; step; release", failed, cause);
    row("one step outlasts the lease", work, "renew || { linger; step; exit; }; step; release", "0", "no mistake");
    row("the last renewal is unchecked", work, "renew || exit; step; renew || linger; step; step; release", failed,
        cause);
    row("an expired lock counts as renewed", work,
        "renew || { r EXISTS $key; [[ $reply == :0 ]] || exit; linger; }; step; step; release", failed, cause);
    row("a renewal reads another token", work,
        "r WATCH $key; r GET $key; if [[ $reply == $token ]]; then r MULTI; r EXPIRE $key 3; r EXEC;"
        "[[ $reply == :1 ]] || exit; else linger; fi; step; step; release",
        failed, cause);
    row("a leader prints after its lease", "", "renew || linger; step; step; release", "1", "pass it to --work");
}

// A refused run takes longer than the duration, and than twice the time of a holder.
void CliStressVerdictsTest::addSlowRuns()
{
    addRow("a slow daemon ignores its refusal", "--work=done --duration=1s",
        "while :; do acquire || sleep 2.5; echo done; release; sleep 0.3; done", "4 exclusion", "");
}

// These jobs are correct.
void CliStressVerdictsTest::addLookalikes()
{
    const char* const work = "--work=done";
    addRow("a second task tries during the hold", work,
        "acquire || exit; token=other acquire; echo done; release; acquire || exit; echo done; release", "0", "");
    addRow("a logger prints late", work,
        "acquire || exit; ((run > 2)) || echo done; release; acquire; held=$?; ((run > 2)) && echo done;"
        "((held == 0)) && { echo done; release; }",
        "0", "");

    const QByteArray fenced = "r EVAL \"if redis.call('EXISTS', KEYS[1]) == 1 then return false end "
                              "local count = string.format('FORMAT', redis.call('INCR', KEYS[2])) "
                              "redis.call('SET', KEYS[1], count, 'EX', 60) return count\" 2 $key fence;"
                              "token=$reply; [[ $token == [0-9]* ]] || exit; echo done; release";
    addRow("a fencing number as the token", work, QByteArray(fenced).replace("FORMAT", "%d").constData(), "0", "");
    addRow("a padded fencing number as the token", work, QByteArray(fenced).replace("FORMAT", "%012d").constData(), "0",
        "");
}

void CliStressVerdictsTest::theExitCodeIsEarned_data()
{
    QTest::addColumn<QStringList>("options");
    QTest::addColumn<QString>("script");
    QTest::addColumn<QString>("verdict");
    QTest::addColumn<QByteArray>("phrase");
    addAccidents();
    addSpellings();
    addPrintedLines();
    addExcuses();
    addDoubts();
    addDaemons();
    addDeadlines();
    addTakeovers();
    addSignsOfLife();
    addLateCommands();
    addSchedule();
    addStaleLocks();
    addCoverage();
    addLaterHolds();
    addStarts();
    addHiddenWrites();
    addRareCode();
    addRemarks();
    addSidePaths();
    addOtherKeys();
    addLeases();
    addLostLeases();
    addSlowRuns();
    addLookalikes();
}

void CliStressVerdictsTest::theExitCodeIsEarned()
{
    QFETCH(const QStringList, options);
    QFETCH(const QString, script);
    QFETCH(const QString, verdict);
    QFETCH(const QByteArray, phrase);
    const CliResult result = stress(options, script);
    QVERIFY2(verdictOf(result) == verdict && result.out.contains(phrase), result.out.constData());
}

void CliStressVerdictsTest::aRemarkIsHeadedByItsFinding()
{
    const QString json = m_cli->path(u"report.json"_s);
    QStringList words
        = arguments({ u"--out"_s, json }, u"r SETNX $key $token; [[ $reply == :1 ]] && { r SET log 1; release; }"_s);
    words.removeOne(u"--json"_s);
    const CliResult result = m_cli->run(words);

    QVERIFY2(result.status == 0 && result.out.contains("  remark      export: The lock has no TTL\n"),
        result.out.constData());
    QVERIFY(fileContents(json).contains("The lock has a TTL that outlasts the work"));
}

void CliStressVerdictsTest::anUndecidedTestNamesTheWayOn_data()
{
    QTest::addColumn<QStringList>("options");
    QTest::addColumn<QString>("script");
    QTest::addColumn<QRegularExpression>("advice");
    QTest::addColumn<QRegularExpression>("misleading");
    const auto row = [](const char* name, const QStringList& options, const char* script, const char* advice,
                         const char* misleading) {
        QTest::newRow(name) << options << QString::fromLatin1(script) << QRegularExpression(QString::fromLatin1(advice))
                            << QRegularExpression(QString::fromLatin1(misleading));
    };
    const QStringList work { u"--work=done"_s };

    row("plain SET", work, "r SET $key $token EX 60; echo done", "export with a plain SET.*SET NX", "adapter");
    row("plain SET without work", {}, "r SET $key $token; r DEL $key", "SET NX", "adapter");
    row("plain SET beside a cache", {}, "r SET page 1 NX EX 60; r SET $key $token; release", "SET NX", "adapter");

    const char* const hashLimit = "reads the hash export and then writes it";
    const char* const nothing = "never acquires|acquired no lock";
    row("hash", work, "r HGET $key by; r HSET $key by $token; echo done; r HDEL $key by", hashLimit, nothing);
    row("hash that a script reads", {}, "r EVAL \"return redis.call('HGET', KEYS[1], 'by')\" 1 $key; r HSET $key by me",
        hashLimit, nothing);

    row("one owner", work + QStringList { u"--trigger=true"_s, u"--duration=1s"_s },
        "r GET $key; [[ $reply == '' || $reply == alice ]] || exit; r SET $key alice EX 60; echo done; r DEL $key",
        "vary it.*in the trigger", "None of");
    row("one lock for each tick", work, "r SET seen 1 NX EX 60; key=tick:$run; acquire && { echo done; release; }",
        "tick:1.*the same job", "No two runs");
    row("a cache", {}, "r SET page text NX EX 60", "None of the program's keys", "vary|NX|the same job");
}

void CliStressVerdictsTest::anUndecidedTestNamesTheWayOn()
{
    QFETCH(const QStringList, options);
    QFETCH(const QString, script);
    QFETCH(const QRegularExpression, advice);
    QFETCH(const QRegularExpression, misleading);
    const CliResult result = stress(options, script);

    const QString summary = result.json().value(u"summary").toString();
    QVERIFY2(result.status == 1 && summary.contains(advice), result.out.constData());
    QVERIFY2(!summary.contains(misleading), qPrintable(summary));
}

void CliStressVerdictsTest::aQuorumIsNotAccused()
{
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux shows the connections of a process");

    SandboxServer::Options options;
    options.tcp = true;
    const auto other = SandboxServer::start(options);
    VERIFY_RESULT(other);
    const quint16 port = (*other)->tcpSpec().endpoint().port;
    const auto another = SandboxServer::start(options);
    VERIFY_RESULT(another);
    const auto judge = [this, third = (*another)->tcpSpec().endpoint().port](quint16 peer, const QString& release) {
        const QString connect = u"exec 4<>/dev/tcp/127.0.0.1/%1 5<>/dev/tcp/127.0.0.1/%2"_s.arg(peer).arg(third);
        return stress({ u"--work=done"_s }, u"acquire; %1; echo done; %2"_s.arg(connect, release));
    };

    const CliResult sound = judge(port, u"release"_s);
    QCOMPARE(verdictOf(sound), u"1");
    QVERIFY(sound.out.contains(u"127.0.0.1:%1"_s.arg(port).toLatin1()) && sound.out.contains("only one server"));
    QCOMPARE(verdictOf(judge(port, u"r DEL $key"_s)), u"4 refused_attempt late_release");

    // One other Redis server is no quorum. Any other service excuses nothing, and gets only the program's connections.
    QTcpServer database;
    QVERIFY(database.listen(QHostAddress::LocalHost));
    const CliResult faulty = judge(database.serverPort(), u"release"_s);
    QCOMPARE(verdictOf(faulty), u"4 exclusion");
    QVERIFY(faulty.out.contains("A quorum on other Redis servers"));
    int connections = 0;
    while (database.waitForNewConnection() && database.nextPendingConnection())
        ++connections;
    QCOMPARE_LE(connections, faulty.json().value(u"runs").toInt());
}

void CliStressVerdictsTest::aQuorumMayReplyFirst()
{
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux shows the connections of a process");

    SandboxServer::Options options;
    options.tcp = true;
    const auto second = SandboxServer::start(options);
    const auto third = SandboxServer::start(options);
    VERIFY_RESULT(second);
    VERIFY_RESULT(third);
    const QString job = u"exec 4<>/dev/tcp/127.0.0.1/%1 5<>/dev/tcp/127.0.0.1/%2; echo done; acquire; "_s
                            .arg((*second)->tcpSpec().endpoint().port)
                            .arg((*third)->tcpSpec().endpoint().port);

    QCOMPARE(verdictOf(stress({ u"--work=done"_s }, job + u"r DEL $key")), u"4 refused_attempt late_release");
    const CliResult sound = stress({ u"--work=done"_s }, job + u"release");
    QVERIFY2(sound.status == 1 && sound.out.contains("only one server"), sound.out.constData());
}

void CliStressVerdictsTest::anUnrelatedServerKeepsAPass()
{
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux shows the connections of a process");

    SandboxServer::Options options;
    options.tcp = true;
    const auto cache = SandboxServer::start(options);
    VERIFY_RESULT(cache);
    const QString connect = u"exec 4<>/dev/tcp/127.0.0.1/%1; "_s.arg((*cache)->tcpSpec().endpoint().port);
    const QStringList work { u"--work=done"_s };

    for (const auto& [given, job] : { std::pair(work, u"acquire && { echo done; release; }"_s),
             std::pair(QStringList(), u"acquire && { r SET result 1; release; }"_s),
             std::pair(work, u"key=setup; acquire && release; key=export; acquire && { echo done; release; }"_s),
             std::pair(QStringList(), u"acquire && { echo done; release; }"_s) }) {
        const CliResult alone = stress(given, job);
        const CliResult beside = stress(given, connect + job);
        QVERIFY2(beside.status == 0, beside.out.constData());
        QCOMPARE(beside.json().value(u"checks"), alone.json().value(u"checks"));
    }

    // After an error, the program may have taken its lock on the other server.
    const QString fallback = u"acquire || [[ $reply == -* ]] && { echo done; release; }"_s;
    QCOMPARE(verdictOf(stress(work, fallback)), u"4 acquire_error");
    const CliResult undecided = stress(work, connect + fallback);
    QVERIFY2(undecided.status == 1 && undecided.out.contains("another Redis server"), undecided.out.constData());
}

void CliStressVerdictsTest::leftoverLocksEarnNoPass()
{
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux shows the connections of a process");

    SandboxServer::Options options;
    options.tcp = true;
    const auto other = SandboxServer::start(options);
    VERIFY_RESULT(other);

    // This job needs both servers, and takes an error for a vote. A refused run leaves its lock on the other server,
    // where it stops the next two runs.
    const QString careless = uR"sh(exec 4<>/dev/tcp/127.0.0.1/%1
        other() { echo "$*" >&4; read -r vote <&4; }
        other LPOP leftover; [[ $vote == '$-1'* ]] || read -r <&4; isFree=$vote
        acquire || [[ $reply == -* ]] || { other DEL leftover; other RPUSH leftover 1 1; exit; }
        [[ $isFree == '$-1'* ]] && echo done; release)sh"_s;
    const CliResult stopped = stress({ u"--work=done"_s }, careless.arg((*other)->tcpSpec().endpoint().port));
    QVERIFY2(stopped.status == 1 && stopped.out.contains("another Redis server"), stopped.out.constData());
}

void CliStressVerdictsTest::aUnixSocketIsSeenToo()
{
    SKIP_WITHOUT(testPython());
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux shows the connections of a process");

    const auto other = SandboxServer::start({});
    VERIFY_RESULT(other);
    m_cli->setEnvironment(u"OTHER"_s, (*other)->spec().endpoint().path);
    const CliResult result = stress(
        { u"--work=done"_s }, uR"sh(acquire || [[ $reply == -* ]] && echo done; release; $PYTHON -Sc "import os, socket
other = socket.socket(socket.AF_UNIX); other.connect(os.environ['OTHER']); other.send(b'PING\n'); other.recv(9)
os.write(3, b'GET export\r\n'); os.read(3, 99)")sh"_s);
    QVERIFY2(result.status == 1 && result.out.contains("another Redis server (/"), result.out.constData());
}

// The worker waits for its next job while it runs the current one.
void CliStressVerdictsTest::aKilledRunTakesNoJob()
{
    const QString trigger = u"bash -c 'exec 3<>/dev/tcp/{host}/{port}; echo LPUSH jobs 1 >&3; read <&3'"_s;
    const CliResult result = stress({ u"--work=done"_s, u"--trigger"_s, trigger },
        u"r BRPOP jobs 2; [[ $reply == jobs1 ]] || exit; exec 4<>/dev/tcp/{host}/{port}; echo BRPOP jobs 0 >&4;"
        "r PING; acquire && { echo done; r DEL $key; }"_s);
    QCOMPARE(verdictOf(result), u"4 late_release");
}

void CliStressVerdictsTest::pythonIsUnbufferedBehindAPipe()
{
    SKIP_WITHOUT(testPython());
    const CliResult result = stress({ u"--work=done"_s }, u"$PYTHON -Sc 'import os; print(42); os._exit(0)' | cat"_s);
    QCOMPARE(result.json().value(u"program_output").toString(), u"42");
}

void CliStressVerdictsTest::aStoppedDaemonIsAdvisedADuration()
{
    const auto cli = m_cli->start(arguments({}, u"acquire; r GET $key; echo held >$RUNS; sleep 300"_s));
    QTRY_COMPARE_WITH_TIMEOUT(fileContents(m_cli->path(u"runs"_s)), "held\n", 60'000);
    cli->terminate();
    QVERIFY(CliFixture::finish(*cli).out.contains("--duration 10s"));
}

QTEST_GUILESS_MAIN(CliStressVerdictsTest)
#include "tst_clistressverdicts.moc"
