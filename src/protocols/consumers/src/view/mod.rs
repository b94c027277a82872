//! The broker, the consumers and the warehouse as the UI shows them.

mod scene;
mod why;

use model::op::Op;
use model::protocol_view::{ClientDisplay, FiguresAndScenes, MessageDisplay, ProtocolView, ServerDisplay, ServerState};
use model::view::scene::{SceneKind, SceneView};
use model::view::{EventKind, Figure, MessageShape, NodeKind, Row, RowGroup, RowValue, Summary, SummaryItem, rows};
use model::words::Names;
use sim::{ProcessId, Protocol as _, Timeline, World};

use crate::command::Command;
use crate::progress::lost_orders;
#[cfg(not(split))]
use crate::progress::{broker_disk, committed_offsets};
use crate::words::describe_offsets;
use crate::{Consumers, ConsumersProcess, DiskState, Invariant, Message, Note, Request, Response};

impl ProtocolView for Consumers {
    model::capabilities!(figures);

    fn server_count(&self) -> u8 {
        self.layout.node_count()
    }

    fn invariant_applies(&self, nth: usize) -> bool {
        Invariant::ALL[nth] != Invariant::ExactlyOnce || self.config.is_exactly_once()
    }

    fn node_kind(&self, id: ProcessId) -> NodeKind {
        if id == self.layout.broker() {
            NodeKind::Queue
        } else if id == self.layout.warehouse() {
            NodeKind::Database
        } else {
            NodeKind::Service
        }
    }

    fn server_display(&self, id: ProcessId, state: ServerState<'_, Self>) -> ServerDisplay {
        let on_disk = |rows| RowGroup { title: "On disk", remark: "survives a crash", rows };
        let in_memory = |rows| RowGroup { title: "In memory", remark: "lost in a crash", rows };
        let parcels = |disk: &DiskState| rows::number("parcels", disk.parcels.iter().copied().map(u64::from).sum());
        let inspector_groups = match state {
            ServerState::Up(ConsumersProcess::Consumer(consumer)) => vec![in_memory(vec![
                rows::number("generation", consumer.generation.into()),
                rows::text("partitions", describe_offsets(&consumer.positions)),
                rows::number("batch", consumer.batch.len() as u64),
            ])],
            ServerState::Up(ConsumersProcess::Broker(broker)) => {
                let members = broker.group.members.iter().map(|member| member.id).collect();
                let rows = vec![Row { key: "members", value: RowValue::Nodes(members) }];
                vec![
                    on_disk(topic_rows(&broker.disk)),
                    RowGroup { title: "The group", remark: "stored with each generation", rows },
                ]
            }
            ServerState::Up(ConsumersProcess::Warehouse(warehouse)) => vec![on_disk(vec![parcels(&warehouse.disk)])],
            ServerState::Down(disk) if id == self.layout.broker() => vec![on_disk(topic_rows(disk))],
            ServerState::Down(disk) if id == self.layout.warehouse() => vec![on_disk(vec![parcels(disk)])],
            ServerState::Up(ConsumersProcess::Client(_)) | ServerState::Down(_) => Vec::new(),
        };
        ServerDisplay { inspector_groups, ..self.brief_server_display(id, state) }
    }

    fn brief_server_display(&self, id: ProcessId, _state: ServerState<'_, Self>) -> ServerDisplay {
        ServerDisplay::follower_named(match id.cmp(&self.layout.broker()) {
            core::cmp::Ordering::Less => "Consumer",
            core::cmp::Ordering::Equal => "Broker",
            core::cmp::Ordering::Greater => "Warehouse",
        })
    }

    fn client_display(&self, process: &ConsumersProcess) -> ClientDisplay {
        let ConsumersProcess::Client(client) = process else { unreachable!("asked of clients alone") };
        (&**client).into()
    }

    fn supports(op: &Op) -> bool {
        matches!(op, Op::Put { .. } | Op::Append { .. })
    }

    fn op_label(op: &Op) -> String {
        match Command::decode(op) {
            Some(Command::Order { .. }) => "order".to_owned(),
            _ => op.to_string(),
        }
    }

    fn message_display(&self, message: &Message) -> MessageDisplay {
        let shape = match message {
            Message::Heartbeat { .. } | Message::Rejoin { .. } => MessageShape::Heartbeat,
            Message::Response { response: Response::Committed { is_accepted: false }, .. } => MessageShape::Rejection,
            Message::Response { response: Response::Committed { .. } | Response::Shipped, .. } => MessageShape::Ack,
            Message::Response { .. } | Message::Produced { .. } => MessageShape::Reply,
            Message::Request { .. } | Message::Leave { .. } | Message::Produce { .. } => MessageShape::Request,
        };
        let fields = match message {
            Message::Request { request: Request::Fetch(offsets) | Request::Commit { offsets, .. }, .. }
            | Message::Response { response: Response::Assignment { offsets, .. }, .. } => {
                vec![rows::text("offsets", describe_offsets(offsets))]
            }
            _ => Vec::new(),
        };
        MessageDisplay { shape, kind: Self::message_kind(message), epoch: 0, label: String::new(), fields }
    }

    fn has_disk(&self, id: ProcessId) -> bool {
        id == self.layout.broker() || id == self.layout.warehouse()
    }

    fn note_kind(note: &Note) -> EventKind {
        match note {
            Note::Appended { .. } | Note::OffsetsCommitted { .. } | Note::Shipped { .. } => EventKind::Commit,
            Note::ProducerRetries | Note::ProducerQueueFull | Note::TopicGrown { .. } => EventKind::OtherProtocolStep,
            _ => EventKind::RequestStep,
        }
    }
}

impl FiguresAndScenes<Self> for Consumers {
    fn summary(&self, names: &Names, world: &World<Self>) -> Summary {
        let monitor = world.monitor();
        let harm = |name, count| Figure::new(name, count).with_error_flag(count > 0);
        let labelled = |label, figure| Figure { label: Some(label), ..figure };
        let mut figures = vec![
            labelled("Orders processed", Figure::new("Orders shipped", monitor.count(|record| record.parcels.min(1)))),
            labelled(
                "Duplicate rows",
                harm("Duplicate parcels", monitor.count(|record| record.parcels.saturating_sub(1))),
            ),
            harm("Orders lost", (lost_orders(self, world).len() as u32).into()),
        ];
        // Only new orders can overtake others.
        if !self.clients.is_empty() {
            figures.push(harm("Out of order", monitor.count(|record| record.is_overtaken.into())));
        }
        let partitions = scene::partitions(self, world).into_iter().enumerate();
        let items = partitions.map(|(nth, partition)| {
            let all = partition.records.len();
            let progress = format!("{} of {all} committed", all.min(partition.committed as usize));
            let owner = partition.owner.map_or("nobody", |owner| names.of(owner));
            SummaryItem::new(&format!("Partition {nth}"), progress, ["read by ", owner].concat())
        });
        Summary { figures, items: items.collect() }
    }

    fn scene(&self, kind: SceneKind, _names: &Names, timeline: &Timeline<Self>) -> Option<SceneView> {
        (kind == SceneKind::Topic).then(|| SceneView::Topic(scene::view(self, timeline)))
    }

    #[cfg(not(split))]
    fn liveness_goals(&self, world: &World<Self>) -> Vec<model::view::LivenessGoal> {
        let (logs, committed) = (&broker_disk(self, world).logs, committed_offsets(self, world));
        let goal = |nth: usize| model::view::LivenessGoal {
            description: "the group commits every order",
            target_count: logs.get(nth).map_or(0, |log| log.len() as u64),
            current_count: committed[nth].into(),
        };
        (0..committed.len()).map(goal).collect()
    }
}

fn topic_rows(disk: &DiskState) -> Vec<Row> {
    let ends: Vec<(u8, u32)> = (0..).zip(&disk.logs).map(|(nth, log)| (nth, log.len() as u32)).collect();
    let committed: Vec<(u8, u32)> = (0..).zip(disk.offsets).take(ends.len()).collect();
    vec![
        rows::number("generation", disk.generation.into()),
        rows::text("ends", describe_offsets(&ends)),
        rows::text("committed", describe_offsets(&committed)),
        rows::number("lag", disk.lag(&disk.offsets).into()),
    ]
}
