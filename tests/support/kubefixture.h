// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/files/savefile.h"
#include "support/testfiles.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace lockscope {

/// A pod with the label `app`, whose name is the first word of the pod's name. If `realPort` is not 0, the scripted
/// kubectl forwards every port of the pod to that port of loopback.
inline QJsonObject kubePod(const QString& name, const QString& address, quint16 realPort = 0,
    const QString& phase = QStringLiteral("Running"), const QString& space = QStringLiteral("shop"))
{
    const QString json = QStringLiteral(R"({"kind":"Pod","realPort":%5,
        "metadata":{"name":"%1","namespace":"%6","labels":{"app":"%2"}},
        "spec":{"hostname":"%1","subdomain":"%2","containers":[{"ports":[{"name":"redis","containerPort":6380}]}]},
        "status":{"phase":"%4","podIP":"%3","conditions":[{"type":"Ready","status":"True"}]}})");
    const QString filled = json.arg(name, name.section(u'-', 0, 0), address, phase, QString::number(realPort), space);
    return QJsonDocument::fromJson(filled.toUtf8()).object();
}

/// The pod of an application, which accepts no Redis connections.
inline QJsonObject kubeClientPod(const QString& name, const QString& address,
    const QString& phase = QStringLiteral("Running"), const QString& space = QStringLiteral("shop"),
    const char* spec = R"({"containers":[{"image":"example.org/app:1"}]})")
{
    QJsonObject pod = kubePod(name, address, 0, phase, space);
    pod.insert(u"spec", QJsonDocument::fromJson(spec).object());
    return pod;
}

/// A service in `shop` that maps port 6379 to the port `redis` of the pods of one app.
inline QJsonObject kubeService(const QString& app, const QString& address = QStringLiteral("None"))
{
    const QString json = QStringLiteral(R"({"kind":"Service","metadata":{"name":"%1","namespace":"shop"},
        "spec":{"selector":{"app":"%1"},"clusterIP":"%2","ports":[{"name":"metrics","port":9121},
        {"name":"redis","port":6379,"targetPort":"redis"}]}})");
    return QJsonDocument::fromJson(json.arg(app, address).toUtf8()).object();
}

/// The Secret `redis` in `shop`.
inline QJsonObject kubeSecret(const QByteArray& password)
{
    return QJsonDocument::fromJson(R"({"kind":"Secret","metadata":{"name":"redis","namespace":"shop"},
        "data":{"other":"eA==","password":")"
        + password.toBase64() + "\"}}")
        .object();
}

/// Puts scriptedkubectl.py into $PATH for as long as it lives. The current context is `staging`.
class KubeFixture {
public:
    /// `sources`: sourceDir().
    explicit KubeFixture(const QString& sources)
        : m_path(qgetenv("PATH"))
    {
        QFile::link(sources + QStringLiteral("/tests/support/scriptedkubectl.py"), path("kubectl"));
        qputenv("PATH", QByteArray(m_folder.path().toUtf8() + ':' + m_path));
        qputenv("SCRIPTED_KUBECTL", m_folder.path().toUtf8());
        set("current-context", "staging");
        setCluster({});
    }
    ~KubeFixture() { qputenv("PATH", m_path); }
    Q_DISABLE_COPY_MOVE(KubeFixture)

    [[nodiscard]] QString path(const char* name) const { return m_folder.filePath(QString::fromLatin1(name)); }
    /// `current-context`, `failure` (what every request prints), `forbidden` (resources) or `pod-path`.
    void set(const char* name, const QByteArray& text) const
    {
        if (!saveFile(path(name), text))
            qFatal("cannot write %s", name);
    }
    void setCluster(const QJsonArray& objects, const QString& context = QStringLiteral("staging"))
    {
        m_clusters.insert(context, objects);
        set("clusters", QJsonDocument(m_clusters).toJson());
    }
    /// One line of JSON for each call so far, with its process id and its arguments.
    [[nodiscard]] QByteArray calls() const { return fileContents(path("calls")); }
    /// The calls that are still running.
    [[nodiscard]] QList<qint64> processes() const
    {
        QList<qint64> running;
        for (const QByteArray& line : calls().split('\n')) {
            const qint64 id = QJsonDocument::fromJson(line).object().value(u"pid").toInteger();
            if (id > 0 && !fileContents(QStringLiteral("/proc/%1/cmdline").arg(id)).isEmpty())
                running += id;
        }
        return running;
    }

private:
    const QByteArray m_path;
    QTemporaryDir m_folder;
    QJsonObject m_clusters;
};

} // namespace lockscope
