// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/tracecells.h"

#include "base/text/bytetext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr int longestTracedName = 64;

} // namespace

QString tracedAddressCell(const TracedClient& client)
{
    return clientNameText({ client.address, {}, {}, client.host, {} });
}

QString tracedNameCell(const TracedClient& client)
{
    QStringList parts;
    if (!client.name.isEmpty())
        parts += displayText(client.name, longestTracedName);
    if (!client.thread.isEmpty())
        parts += QCoreApplication::translate("lockscope::Trace", "thread %1").arg(displayText(client.thread));
    return parts.join(QStringLiteral(", "));
}

} // namespace lockscope
