{{- $services := include "nexus.services" . | fromJson }}
{{- $labels := merge (include "nexus.labels" . | fromYaml) .Values.monitoring.labels }}
{{- if .Values.monitoring.podMonitor }}
{{- range $name, $service := $services }}
{{- if .ports }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $service.fullName }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "nexus.selector" $name | nindent 6 }}
  podMetricsEndpoints:
    - port: probes
      interval: 30s
      relabelings:
        - { targetLabel: job, replacement: nexus-{{ $service.role }} }
        - { targetLabel: service, replacement: {{ $name | quote }} }
        # The pod's address changes with each start.
        - { targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: nexus
  labels: {{ toJson $labels }}
spec:
  {{- .Files.Get "files/prometheus-alerts.yaml" | nindent 2 }}
    {{- if .Values.monitoring.podMonitor }}
    # A pod that cannot be scheduled is no target, so it is never "down".
    - name: nexus-pods
      rules:
        {{- range $name, $service := $services }}
        {{- if and .ports .replicas }}
        - alert: NexusServiceMissing
          expr: absent(up{namespace="{{ $.Release.Namespace }}", job="nexus-{{ .role }}", service="{{ $name }}"})
          for: 10m
          labels:
            service: {{ quote $name }}
          annotations:
            summary: {{ $name }} has no pod that runs.
            description: Run `kubectl describe statefulset {{ .fullName }}`.
        {{- end }}
        {{- end }}
    {{- end }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nexus-dashboard
  labels: {{ merge (dict "grafana_dashboard" "1") $labels | toJson }}
data:
  nexus.json: {{ .Files.Get "files/grafana-dashboard.json" | toJson }}
{{- end }}
