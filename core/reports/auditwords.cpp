// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/auditwords.h"

#include "audit/auditentry.h"
#include "errors/errortext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct AuditLabel {
    const char* name;
    const char* title;
};

constexpr AuditLabel actionLabels[] = {
    { auditaction::forceRelease, QT_TRANSLATE_NOOP("lockscope::Audit", "Force-release") },
    { auditaction::restore, QT_TRANSLATE_NOOP("lockscope::Audit", "Restore") },
    { auditaction::writeArmed, QT_TRANSLATE_NOOP("lockscope::Audit", "Writes enabled") },
    { auditaction::shorten, QT_TRANSLATE_NOOP("lockscope::Audit", "Shorten") },
    { auditaction::addTtl, QT_TRANSLATE_NOOP("lockscope::Audit", "Add a TTL") },
    { auditaction::takeOver, QT_TRANSLATE_NOOP("lockscope::Audit", "Take over") },
    { auditaction::handBack, QT_TRANSLATE_NOOP("lockscope::Audit", "Hand back") },
    { auditaction::killConnection, QT_TRANSLATE_NOOP("lockscope::Audit", "Kill connection") },
    { auditaction::acquire, QT_TRANSLATE_NOOP("lockscope::Audit", "Acquire") },
    { auditaction::extend, QT_TRANSLATE_NOOP("lockscope::Audit", "Extend") },
    { auditaction::release, QT_TRANSLATE_NOOP("lockscope::Audit", "Release") },
    { auditaction::ask, QT_TRANSLATE_NOOP("lockscope::Audit", "Release request") },
    { auditaction::trace, QT_TRANSLATE_NOOP("lockscope::Audit", "Trace") },
};

constexpr AuditLabel outcomeLabels[] = {
    { "released", QT_TRANSLATE_NOOP("lockscope::Audit", "released") },
    { "restored", QT_TRANSLATE_NOOP("lockscope::Audit", "restored") },
    { "armed", QT_TRANSLATE_NOOP("lockscope::Audit", "enabled") },
    { "done", QT_TRANSLATE_NOOP("lockscope::Audit", "done") },
    { "already_gone", QT_TRANSLATE_NOOP("lockscope::Audit", "already gone") },
    { "holder_changed", QT_TRANSLATE_NOOP("lockscope::Audit", "holder changed") },
    { "key_exists", QT_TRANSLATE_NOOP("lockscope::Audit", "key already existed") },
    { "expired", QT_TRANSLATE_NOOP("lockscope::Audit", "already expired") },
    { "refused", QT_TRANSLATE_NOOP("lockscope::Audit", "refused") },
    { "outcome_unknown", QT_TRANSLATE_NOOP("lockscope::Audit", "outcome unknown") },
    { "acquired", QT_TRANSLATE_NOOP("lockscope::Audit", "acquired") },
    { "extended", QT_TRANSLATE_NOOP("lockscope::Audit", "extended") },
    { "taken", QT_TRANSLATE_NOOP("lockscope::Audit", "held by another client") },
    { "not_held", QT_TRANSLATE_NOOP("lockscope::Audit", "no longer held") },
    { "not_sent", QT_TRANSLATE_NOOP("lockscope::Audit", "not sent") },
    { "unfinished", QT_TRANSLATE_NOOP("lockscope::Audit", "no outcome recorded") },
};

/// Carries tr() for the texts of this file that people read.
struct AuditWordText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Audit)
};

template <size_t N> QString auditTitleOf(const AuditLabel (&labels)[N], const QString& name)
{
    for (const AuditLabel& label : labels) {
        if (name == QLatin1StringView(label.name))
            return AuditWordText::tr(label.title);
    }
    return name;
}

template <size_t N> QStringList auditNamesOf(const AuditLabel (&labels)[N])
{
    QStringList names;
    for (const AuditLabel& label : labels)
        names += QLatin1StringView(label.name);
    return names;
}

} // namespace

QString auditActionTitle(const QString& action) { return auditTitleOf(actionLabels, action); }

QString auditOutcomeTitle(const QString& outcome)
{
    const QString name = outcome.isEmpty() ? QStringLiteral("unfinished") : outcome;
    // The outcome of a failed action is the name of its error.
    for (int kind = 0; kind < errorKindCount && !auditOutcomeNames().contains(name); ++kind) {
        if (name == errorName(ErrorKind(kind)))
            return AuditWordText::tr("failed: %1").arg(errorMessage(makeError(ErrorKind(kind))));
    }
    return auditTitleOf(outcomeLabels, name);
}

QStringList auditActionNames() { return auditNamesOf(actionLabels); }

QStringList auditOutcomeNames() { return auditNamesOf(outcomeLabels); }

} // namespace lockscope
