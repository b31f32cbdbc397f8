// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/auditbook.h"

#include "audit/auditlog.h"
#include "base/async/workerpool.h"
#include "base/files/savefile.h"
#include "reports/audittext.h"
#include "reports/csvfield.h"

#include <QFileInfo>

namespace lockscope {

namespace {

template <typename Answer> struct Question {
    QString file;
    QString target;
    AuditQuery query;
    Result<Answer> answer;
};

template <typename Answer>
void ask(QObject* guard, Question<Answer> question, void (*work)(Question<Answer>&),
    UniqueFunction<void(Result<Answer>)> handler)
{
    runInPool<Question<Answer>>(guard, std::move(question), work,
        [handler = std::move(handler)](Question<Answer> answered) mutable { handler(std::move(answered.answer)); });
}

/// An entry at a time: a log of years has no room in memory.
Result<qint64> writeExport(const AuditLog& log, const QString& target, const AuditQuery& query)
{
    const bool isCsv = QFileInfo(target).suffix().compare(QLatin1StringView("csv"), Qt::CaseInsensitive) == 0;
    const AuditFileForm form = isCsv ? auditCsvForm() : auditJsonForm();
    SaveFile file(target);
    file.write(isCsv ? csvFile(form.begin) : form.begin);
    qint64 written = 0;
    const Status told = log.visit(query, [&](const QList<AuditEntry>& page) {
        for (const AuditEntry& entry : page) {
            if (written++ > 0)
                file.write(form.between);
            file.write(form.entry(entry));
        }
        return true;
    });
    if (!told)
        return fail(told.error());
    file.write(form.end);
    if (const Status saved = file.commit(); !saved)
        return fail(saved.error());
    return written;
}

} // namespace

AuditBook::AuditBook(const QString& file, QObject* parent)
    : QObject(parent)
    , m_file(AuditLog(file).file())
{
}

void AuditBook::entries(const AuditQuery& query, UniqueFunction<void(Result<QList<AuditEntry>>)> handler)
{
    using Asked = Question<QList<AuditEntry>>;
    ask<QList<AuditEntry>>(
        this, { m_file, {}, query, {} }, [](Asked& asked) { asked.answer = AuditLog(asked.file).entries(asked.query); },
        std::move(handler));
}

void AuditBook::count(const AuditQuery& query, UniqueFunction<void(Result<qint64>)> handler)
{
    using Asked = Question<qint64>;
    ask<qint64>(
        this, { m_file, {}, query, {} }, [](Asked& asked) { asked.answer = AuditLog(asked.file).count(asked.query); },
        std::move(handler));
}

void AuditBook::verify(UniqueFunction<void(Result<AuditVerdict>)> handler)
{
    using Asked = Question<AuditVerdict>;
    ask<AuditVerdict>(
        this, { m_file, {}, {}, {} }, [](Asked& asked) { asked.answer = AuditLog(asked.file).inspect(); },
        std::move(handler));
}

void AuditBook::exportTo(const QString& file, const AuditQuery& query, UniqueFunction<void(Result<qint64>)> handler)
{
    using Asked = Question<qint64>;
    ask<qint64>(
        this, { m_file, file, query, {} },
        [](Asked& asked) { asked.answer = writeExport(AuditLog(asked.file), asked.target, asked.query); },
        std::move(handler));
}

Result<QList<AuditEntry>> AuditBook::entriesNow(const AuditQuery& query) const
{
    return AuditLog(m_file).entries(query);
}

Status AuditBook::visitNow(
    const AuditQuery& query, const std::function<bool(const QList<AuditEntry>& page)>& visitor) const
{
    return AuditLog(m_file).visit(query, visitor);
}

Result<AuditVerdict> AuditBook::verifyNow() const { return AuditLog(m_file).inspect(); }

Result<qint64> AuditBook::exportNow(const QString& file, const AuditQuery& query) const
{
    return writeExport(AuditLog(m_file), file, query);
}

} // namespace lockscope
