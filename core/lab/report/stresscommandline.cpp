// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stresscommandline.h"

#include "base/text/shellword.h"
#include "base/text/urlpasswords.h"
#include "lab/model/stressprogram.h"
#include "lab/programs/programsecrets.h"

#include <QLocale>

namespace lockscope {

namespace {

QByteArray stressOptionValue(Milliseconds time)
{
    const bool isWholeSeconds = time.count() > 0 && time.count() % 1000 == 0;
    return QByteArray::number(qlonglong(isWholeSeconds ? time.count() / 1000 : time.count()))
        + (isWholeSeconds ? "s" : "ms");
}

QByteArray stressOptionValue(const DurationRange& range)
{
    if (range.least == range.most)
        return stressOptionValue(range.least);
    return stressOptionValue(range.least) + ".." + stressOptionValue(range.most);
}

QByteArray stressOptionValue(int number) { return QByteArray::number(number); }

void addStressLoadOptions(SuggestedCommand& command, const StressConfig& config)
{
    const StressConfig usual;
    const auto add = [&](const char* name, auto member) {
        if (config.*member != usual.*member)
            command.option(name, stressOptionValue(config.*member));
    };

    add("clients", &StressConfig::clients);
    add("keys", &StressConfig::keys);
    add("ttl", &StressConfig::ttl);
    add("hold", &StressConfig::hold);
    add("wait", &StressConfig::wait);
    add("retry", &StressConfig::retry);
    add("connections", &StressConfig::connections);
    add("threads", &StressConfig::threads);
    add("readers", &StressConfig::readers);
    add("permits", &StressConfig::permits);

    if (config.sections > 0)
        command.option("sections", QByteArray::number(config.sections));
    const bool forbidsExtension = !config.waitsForFaults && config.sections == 0 && !config.faults.isEmpty();
    if (config.duration != defaultStressDuration(config.sections) || forbidsExtension)
        command.option("duration", stressOptionValue(config.duration));
    if (config.rate > 0)
        command.option("rate", QByteArray::number(config.rate, 'f', QLocale::FloatingPointShortest));
    if (config.seed != 0)
        command.option("seed", QByteArray::number(config.seed));
    for (const FaultSpec& fault : config.faults)
        command.option("fault", fault.text());
}

} // namespace

QString stressCommandLine(const StressConfig& config, CommandTarget target)
{
    const StressConfig usual;
    SuggestedCommand command("stress");
    if (config.isSandbox()) {
        const int masters = config.masterCount();
        command.option(
            "uri", masters == 1 ? "sandbox:" : QByteArray("sandbox:?masters=" + QByteArray::number(masters)));
        target = {};
    }
    target.timeout = config.timeout == usual.timeout ? Milliseconds(0) : config.timeout;

    if (!config.usesAdapter() && config.strategy != usual.strategy)
        command.option("strategy", config.strategy);
    addStressLoadOptions(command, config);
    if (config.renew)
        command.flag("renew");
    if (config.stopAtViolation)
        command.flag("stop-at-violation");
    if (!config.runsChecks)
        command.flag("no-checks");

    QString line = command.text(target);
    if (config.usesAdapter()) {
        line += QStringLiteral(" --adapter --");
        for (const QString& word : config.adapter)
            line += u' ' + shellWord(withMaskedUrls(word.toUtf8()));
    }
    return line;
}

QString programCommandLine(const ProgramConfig& config)
{
    const ProgramSecrets secrets(config);
    SuggestedCommand command("stress");
    if (!config.trigger.isEmpty())
        command.option("trigger", withMaskedUrls(secrets.masked(config.trigger).toUtf8()));
    if (!config.work.isEmpty())
        command.option("work", config.work.toUtf8());
    if (config.redisPort != 0)
        command.option("redis-port", stressOptionValue(config.redisPort));
    if (config.duration)
        command.option("duration", stressOptionValue(*config.duration));
    for (const QByteArray& pattern : config.matches)
        command.option("match", pattern);
    for (const QByteArray& pattern : config.ignores)
        command.option("ignore", pattern);

    const QString line = command.text({}) + QStringLiteral(" --program -- ") + testedCommandLine(config);
    return config.folder.isEmpty() ? line : QStringLiteral("cd %1 && %2").arg(shellWord(config.folder.toUtf8()), line);
}

QString testedCommandLine(const ProgramConfig& config)
{
    const ProgramSecrets secrets(config);
    QStringList words;
    for (const QString& word : config.command)
        words += shellWord(withMaskedUrls(secrets.masked(word).toUtf8()));
    return words.join(u' ');
}

} // namespace lockscope
