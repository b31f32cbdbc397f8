// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/leftovernote.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "operations/model/operationtext.h"

namespace lockscope {

namespace {

QString unconfirmedReleaseText() { return OperationText::tr("the lock's release is unconfirmed"); }

/// The tokens follow this text and end the detail, because they can have any format.
QString leftoverTokenLead() { return OperationText::tr("; its token is "); }

} // namespace

Error withLeftoverNote(Error error, const QByteArrayList& tokens, Milliseconds longest)
{
    if (error.kind == ErrorKind::Cancelled)
        error = makeError(ErrorKind::OutcomeUnknown, OperationText::tr("the request was canceled"));

    QStringList shown;
    for (const QByteArray& token : tokens)
        shown += displayText(token);
    shown.removeDuplicates();

    if (!error.detail.isEmpty())
        error.detail += QStringLiteral("; ");
    error.detail += unconfirmedReleaseText();
    if (longest > Milliseconds(0))
        error.detail += OperationText::tr(", so the lock may remain and will expire in %1").arg(durationText(longest));
    error.detail += leftoverTokenLead() + shown.join(OperationText::tr(" or "));
    return error;
}

QString leftoverNoteOf(const Error& error)
{
    const qsizetype start = error.detail.indexOf(unconfirmedReleaseText());
    return start < 0 ? QString() : error.detail.sliced(start);
}

Error withoutLeftoverTokens(Error error)
{
    const QString lead = leftoverTokenLead();
    if (const qsizetype at = error.detail.indexOf(lead); at >= 0) {
        const qsizetype start = at + lead.size();
        error.detail = error.detail.first(start) + tokenFingerprint(error.detail.sliced(start).toUtf8());
    }
    return error;
}

} // namespace lockscope
