# SPDX-License-Identifier: GPL-3.0-or-later
# A recorder for one Redis deployment. Set the image and LOCKSCOPE_URI below, and then run:
#   tr -d '\r\n' <FILE | kubectl -n NAMESPACE create secret generic lockscope-recorder --from-file=password=/dev/stdin
#   kubectl -n NAMESPACE apply -f lockscope-recorder.yaml
# Operators connect with: --recorder kube://NAMESPACE/deploy/lockscope-recorder
apiVersion: v1
kind: ConfigMap
metadata:
  name: lockscope-recorder
data:
  alerts.conf: |
    # The default rules are enabled. To post alerts and announced actions to Slack, add the key slack-url to the
    # Secret and uncomment these lines.
    #[hook slack]
    #command = /usr/share/lockscope/hooks/slack file:/etc/lockscope-secrets/slack-url
    #states = firing resolved cannot_tell action
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: lockscope-recorder
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lockscope-recorder
spec:
  # Only one process can write a recording.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: lockscope-recorder
  template:
    metadata:
      labels:
        app.kubernetes.io/name: lockscope-recorder
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9717"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The pause container then reaps the processes that hooks leave behind.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: recorder
          # Build the image with scripts/container.sh, and push it to your registry.
          image: registry.example.org/lockscope-cli:VERSION
          args:
            - record
            - --read-only
            - --wait-for-server
            - --alerts
            - --rules=/etc/lockscope/alerts.conf
            - --metrics=0.0.0.0:9717
            - --share=/run/lockscope/recorder.sock
            # Alerts suggest diagnose with this option.
            - --recorder=kube://$(POD_NAMESPACE)/deploy/lockscope-recorder
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # Suggested commands name this address.
            - name: LOCKSCOPE_URI
              value: redis://lockscope-observer@redis:6379/0
            # Unlike --password-file, a variable does not appear in suggested commands.
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: lockscope-recorder
                  key: password
          ports:
            - name: metrics
              containerPort: 9717
          # The page also responds while Redis is down, so an outage does not restart the recorder.
          readinessProbe:
            httpGet: {path: /metrics, port: metrics}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /metrics, port: metrics}
            timeoutSeconds: 10
            periodSeconds: 30
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: rules, mountPath: /etc/lockscope, readOnly: true}
            - {name: secrets, mountPath: /etc/lockscope-secrets, readOnly: true}
            - {name: socket, mountPath: /run/lockscope}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: lockscope-recorder}
        - name: rules
          configMap: {name: lockscope-recorder}
        - name: secrets
          secret: {secretName: lockscope-recorder}
        - name: socket
          emptyDir: {}
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: lockscope-recorder
  labels:
    app.kubernetes.io/name: lockscope-recorder
spec:
  selector:
    app.kubernetes.io/name: lockscope-recorder
  ports:
    - {name: metrics, port: 9717, targetPort: metrics}
