// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/outputoptions.h"

#include "deployment/outputguard.h"

#include <QCommandLineParser>

namespace lockscope::cli {

namespace {

bool isInputOption(const QString& name)
{
    static const QStringList inputs { QStringLiteral("in"), QStringLiteral("rules"), QStringLiteral("import"),
        QStringLiteral("check"), QStringLiteral("names") };
    return inputs.contains(name) || name.endsWith(QLatin1StringView("-file"));
}

} // namespace

Status checkOutputOptions(const QCommandLineParser& parser, const Command& command, const std::vector<Option>& shared)
{
    QStringList inputs;
    QStringList outputOptions;
    for (const std::vector<Option>* options : { &shared, &command.options() }) {
        for (const Option& option : *options) {
            const QString name = QString::fromLatin1(option.name);
            if (!QByteArrayView(option.value).startsWith("FILE") || !parser.isSet(name))
                continue;
            if (isInputOption(name))
                inputs += parser.values(name);
            else
                outputOptions += name;
        }
    }
    for (const ConnectionSpec& spec : command.invocation().deployment.specs)
        inputs << spec.tls.caCertificateFile << spec.tls.certificateFile << spec.tls.keyFile;
    for (const QString& name : std::as_const(outputOptions)) {
        const bool appends = command.name() == u"record" && name == u"out";
        const Status checked
            = checkOutputFile(parser.value(name), inputs, appends ? OutputUse::AppendRecording : OutputUse::Replace);
        if (!checked)
            return usage(QStringLiteral("--%1: %2").arg(name, checked.error().detail));
    }
    return {};
}

} // namespace lockscope::cli
