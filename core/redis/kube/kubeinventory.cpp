// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/kube/kubeinventory.h"

#include "redis/kube/kubetarget.h"
#include "redis/redistext.h"

#include <QDateTime>
#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace lockscope {

namespace {

void addKubeAddress(QStringList& addresses, const QJsonValue& value)
{
    const QString address = QHostAddress(value.toString()).toString();
    if (!address.isEmpty() && !addresses.contains(address))
        addresses += address;
}

void addKubePorts(QList<KubePort>& ports, const QJsonValue& list, QStringView numberField)
{
    const QJsonArray all = list.toArray();
    for (const QJsonValue& port : all) {
        const int number = port[numberField].toInt();
        if (number > 0 && number <= 65535 && port[u"protocol"].toString(QStringLiteral("TCP")) == u"TCP")
            ports.append({ port[u"name"].toString(), quint16(number), port[u"targetPort"].toVariant().toString() });
    }
}

KubePod readKubePod(const QJsonValue& item)
{
    const QJsonValue metadata = item[u"metadata"];
    const QJsonValue spec = item[u"spec"];
    const QJsonValue status = item[u"status"];
    KubePod pod;
    pod.name = metadata[u"name"].toString();
    pod.space = metadata[u"namespace"].toString();
    pod.labels = metadata[u"labels"].toObject().toVariantMap();
    pod.ownerKind = metadata[u"ownerReferences"][0][u"kind"].toString();
    pod.ownerName = metadata[u"ownerReferences"][0][u"name"].toString();
    if (const QString subdomain = spec[u"subdomain"].toString(); !subdomain.isEmpty())
        pod.dnsName = spec[u"hostname"].toString(pod.name) + u'.' + subdomain;
    pod.usesHostNetwork = spec[u"hostNetwork"].toBool();
    const QJsonArray containers = spec[u"containers"].toArray();
    for (const QJsonValue& container : containers) {
        addKubePorts(pod.ports, container[u"ports"], u"containerPort");
        pod.images += container[u"image"].toString().section(u'/', -1).section(u'@', 0, 0).section(u':', 0, 0);
    }
    pod.uid = metadata[u"uid"].toString();
    const QDateTime created = QDateTime::fromString(metadata[u"creationTimestamp"].toString(), Qt::ISODate);
    pod.createdMs = created.isValid() ? created.toMSecsSinceEpoch() : 0;
    addKubeAddress(pod.addresses, status[u"podIP"]);
    const QJsonArray addresses = status[u"podIPs"].toArray();
    for (const QJsonValue& address : addresses)
        addKubeAddress(pod.addresses, address[u"ip"]);
    const QString phase = status[u"phase"].toString();
    pod.isRunning = phase == u"Running";
    pod.isFinished = phase == u"Succeeded" || phase == u"Failed";
    const QJsonArray conditions = status[u"conditions"].toArray();
    for (const QJsonValue& condition : conditions) {
        if (condition[u"type"].toString() == u"Ready" && condition[u"status"].toString() == u"True")
            pod.isReady = !metadata[u"deletionTimestamp"].isString();
    }
    return pod;
}

KubeService readKubeService(const QJsonValue& item)
{
    const QJsonValue spec = item[u"spec"];
    KubeService service;
    service.name = item[u"metadata"][u"name"].toString();
    service.selector = spec[u"selector"].toObject().toVariantMap();
    addKubePorts(service.ports, spec[u"ports"], u"port");
    addKubeAddress(service.addresses, spec[u"clusterIP"]);
    const QJsonArray addresses = spec[u"clusterIPs"].toArray();
    for (const QJsonValue& address : addresses)
        addKubeAddress(service.addresses, address);
    return service;
}

} // namespace

Result<KubeInventory> parseKubeInventory(const QByteArray& json)
{
    const QJsonValue list = QJsonDocument::fromJson(json).object().value(u"items");
    if (!list.isArray())
        return fail(ErrorKind::Kube, RedisText::tr("kubectl did not return a list of pods"));
    KubeInventory inventory;
    const QJsonArray items = list.toArray();
    for (const QJsonValue& item : items) {
        const QJsonValue space = item[u"metadata"][u"namespace"];
        if (!isKubeName(item[u"metadata"][u"name"].toString()) || (space.isString() && !isKubeName(space.toString())))
            continue;
        if (item[u"kind"].toString() == u"Pod")
            inventory.pods += readKubePod(item);
        else if (item[u"kind"].toString() == u"Service")
            inventory.services += readKubeService(item);
    }
    const auto byName = [](const auto& one, const auto& other) { return one.name < other.name; };
    std::sort(inventory.pods.begin(), inventory.pods.end(), byName);
    std::sort(inventory.services.begin(), inventory.services.end(), byName);
    return inventory;
}

} // namespace lockscope
