# One server with its file: kubectl apply -f deploy/kubernetes.yaml
# For several replicas, set QUORUMSCOPE_DATABASE to a PostgreSQL database instead of the volume.

apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: quorumscope }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 5Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: quorumscope }
spec:
  replicas: 1
  strategy: { type: Recreate }   # the file belongs to one server
  selector: { matchLabels: { app: quorumscope } }
  template:
    metadata: { labels: { app: quorumscope } }
    spec:
      securityContext: { runAsNonRoot: true, fsGroup: 10001 }
      containers:
        - name: quorumscope
          image: quorumscope   # where yours is kept
          imagePullPolicy: IfNotPresent
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false }
          env:
            - { name: QUORUMSCOPE_PUBLIC_URL, value: "https://quorum.example.org" }
            - { name: QUORUMSCOPE_TRUSTED_PROXIES, value: "*" }    # the ingress
            - { name: QUORUMSCOPE_ZOOKEEPER, value: "false" }      # every pod could use its ports
            # Days after which rooms, classes, courses and plans are deleted. Without them, only their owners delete them.
            - { name: QUORUMSCOPE_KEEP_DAYS, value: "30" }
            - { name: QUORUMSCOPE_CLASS_DAYS, value: "30" }
            - { name: QUORUMSCOPE_COURSE_DAYS, value: "90" }
            - { name: QUORUMSCOPE_PLAN_DAYS, value: "800" }
          ports: [{ containerPort: 8000 }]
          livenessProbe: { httpGet: { path: /healthz, port: 8000 } }
          readinessProbe: { httpGet: { path: /readyz, port: 8000 } }
          # 2 GB for the server, and 1 GB for each of its four worker processes. At the limit, all of them are killed.
          resources: { requests: { memory: 256Mi }, limits: { memory: 6Gi } }
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: quorumscope }
---
apiVersion: v1
kind: Service
metadata: { name: quorumscope }
spec:
  selector: { app: quorumscope }
  ports: [{ port: 80, targetPort: 8000 }]
