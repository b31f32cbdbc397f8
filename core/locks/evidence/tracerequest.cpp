// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/tracerequest.h"

#include "base/files/textfile.h"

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

/// The normalized IP address in `IP:PORT` or `[IP]:PORT`.
QString clientIp(const QByteArray& address)
{
    const QByteArray ip = address.left(address.lastIndexOf(':'));
    return normalizedIp(ip.startsWith('[') ? ip.mid(1, ip.size() - 2) : ip);
}

/// One more than is shown.
constexpr qsizetype mostNamesOfAddress = 4;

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
        names.add(ip, QString::fromUtf8(words[1]));
    }
    return names;
}

Result<HostNames> HostNames::load(const QString& path)
{
    return readText(path, qint64(16) * 1024 * 1024).and_then(&HostNames::parse);
}

void HostNames::add(const QString& ip, const QString& name)
{
    const QString address = normalizedIp(ip.toLatin1());
    if (address.isEmpty())
        return;
    QStringList& names = m_names[address];
    if (names.size() < mostNamesOfAddress && !names.contains(name))
        names += name;
}

void HostNames::addPod(const QString& ip, const Pod& pod)
{
    if (const QString address = normalizedIp(ip.toLatin1()); !address.isEmpty())
        m_pods[address] += pod;
}

void HostNames::complete(const HostNames& other)
{
    HostNames merged = other;
    merged.m_names.insert(m_names);
    merged.m_pods.insert(m_pods);
    if (merged.m_listedScope.isEmpty())
        merged.m_listedScope = m_listedScope;
    *this = merged;
}

QString HostNames::nameOf(const QByteArray& address) const
{
    QStringList names = m_names.isEmpty() ? QStringList() : m_names.value(clientIp(address));
    if (names.size() <= 1)
        return names.value(0);
    if (names.size() == mostNamesOfAddress)
        names.last() = QChar(0x2026);
    return QCoreApplication::translate("lockscope::Trace", "ambiguous: %1").arg(names.join(u", "));
}

QList<HostNames::Pod> HostNames::podsAt(const QByteArray& address) const
{
    return m_pods.isEmpty() ? QList<Pod>() : m_pods.value(clientIp(address));
}

bool HostNames::isGone(const QString& podId, const QByteArray& address) const
{
    const QList<Pod> pods = podsAt(address);
    const auto pod = std::ranges::find(pods, podId, &Pod::id);
    if (pod != pods.end())
        return pod->state == Pod::State::Finished || pod->state == Pod::State::Deleted;
    return !m_listedScope.isEmpty() && podId.startsWith(m_listedScope);
}

} // namespace lockscope
