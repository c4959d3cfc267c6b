# Three pods with a volume each. kubernetes.md explains the settings.
apiVersion: v1
kind: Service
metadata:
  name: orders-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: orders
  ports:
    - name: gossip
      port: 7400
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  serviceName: orders-nodes
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      terminationGracePeriodSeconds: 65
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: orders
          image: example.com/orders:1
          ports:
            - containerPort: 8080
            - containerPort: 7400
          env:
            - name: CRDT4J_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: CRDT4J_STORAGE_DIRECTORY
              value: /data/crdt4j
            - name: CRDT4J_NODE_LISTEN
              value: 0.0.0.0:7400
            - name: CRDT4J_NODE_SEEDS
              value: orders-nodes:7400
            - name: CRDT4J_NODE_JOINONLY # set it to "true" after the first rollout
              value: "false"
            - name: CRDT4J_NODE_SECRETS
              valueFrom:
                secretKeyRef:
                  name: orders
                  key: secret
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE
              value: readinessState,crdt4j
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_LIVENESS_INCLUDE
              value: livenessState,crdt4j
          lifecycle:
            preStop:
              sleep:
                seconds: 10
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8080
            failureThreshold: 43200 # a day; the application ends its start itself if the initial sync stalls
            periodSeconds: 2
            timeoutSeconds: 10
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8080
            timeoutSeconds: 10
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: 8080
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests:
            storage: 1Gi
