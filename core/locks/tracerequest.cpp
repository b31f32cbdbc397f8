// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/tracerequest.h"

#include "base/textfile.h"

#include <QCoreApplication>
#include <QHostAddress>

namespace lockscope {

namespace {

/// One spelling for each address; an IPv4-mapped address becomes IPv4. Empty if the text is not an address.
QString normalizedIp(const QByteArray& text)
{
    // QHostAddress also accepts a bare number as IPv4.
    if (text.count('.') != 3 && !text.contains(':'))
        return {};
    const QHostAddress address(QString::fromLatin1(text));
    bool isIpv4 = false;
    const quint32 ipv4 = address.toIPv4Address(&isIpv4);
    return isIpv4 ? QHostAddress(ipv4).toString() : address.toString();
}

} // namespace

Result<HostNames> HostNames::parse(const QByteArray& text)
{
    HostNames names;
    const QList<QByteArray> lines = text.split('\n');
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const qsizetype comment = lines[i].indexOf('#');
        const QList<QByteArray> words = (comment < 0 ? lines[i] : lines[i].left(comment)).simplified().split(' ');
        if (words.first().isEmpty() || words.first() == "<none>")
            continue;
        const QString ip = normalizedIp(words.first());
        if (ip.isEmpty() || words.size() < 2) {
            return fail(ErrorKind::Usage,
                QCoreApplication::translate("lockscope::Trace",
                    "line %1 must contain an IP address followed by a name, such as: 10.0.3.7 billing-1")
                    .arg(i + 1));
        }
        if (!names.m_names.contains(ip))
            names.m_names.insert(ip, QString::fromUtf8(words[1]));
    }
    return names;
}

Result<HostNames> HostNames::load(const QString& path)
{
    return readText(path, qint64(16) * 1024 * 1024).and_then(&HostNames::parse);
}

QString HostNames::nameOf(const QByteArray& address) const
{
    if (m_names.isEmpty())
        return {};
    const QByteArray ip = address.left(address.lastIndexOf(':'));
    return m_names.value(normalizedIp(ip.startsWith('[') ? ip.mid(1, ip.size() - 2) : ip));
}

} // namespace lockscope
