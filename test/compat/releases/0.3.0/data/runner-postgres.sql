--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: hostless_format; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_format (
    version integer NOT NULL
);


--
-- Name: hostless_journal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_journal (
    cluster text NOT NULL,
    shard_group text NOT NULL,
    room text NOT NULL,
    epoch bigint NOT NULL,
    seq bigint NOT NULL,
    is_snapshot boolean NOT NULL,
    shard integer NOT NULL,
    bytes bytea NOT NULL,
    written timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: hostless_registry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_registry (
    cluster text NOT NULL,
    version bigint NOT NULL,
    registry jsonb NOT NULL
);


--
-- Data for Name: hostless_format; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_format VALUES (1);


--
-- Data for Name: hostless_journal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 61, true, 54, '\x008ca4726f6f6da46d61696ea37365713da5636c6f636b3aa5726569676e82a565706f636803a4686f7374d92464323663353631652d363533332d646363342d373633332d373831356437333436306533a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92464323663353631652d363533332d646363342d373633332d373831356437333436306533a373657101a5636c6f636b00a473656564ceb9d4ae62a76f7074696f6e73c0a5656e646564c2a86e6578745365617403a573656174739288a47365617401a9746f6b656e48617368d94036353365316665316433663962366565613739303863666434366338323835643134623932393361326332626339336162386466623832656566623033383565a763757272656e7482a468617368d94066396663336235663861373362346231643232393332336266343830613831303232656330633438343662633831393531383461363538623561656534346361a473616c74d9206262623361383630363032356663613430343032653662353836386338306138a770726f66696c6583a46e616d65a2426fa5636f6c6f72a723336639626463a3626f74c3a46e6f6465d92438316537656431622d653165312d386531642d613063352d333765323964393235626235a96177617953696e6365c0a96c617374496e70757402a9696e70757448617368ce04d6c7ce88a47365617402a9746f6b656e48617368d94036346435623262373638653438313431326562306166383166386363333035363431666665383765653634333236376263316665633762316565356661373062a763757272656e7482a468617368d94038393166366630666430336163646363616464346532616437383261393337656532386364636638316237383435353339333465343066356264333661303331a473616c74d9206366643730383065613934333666363964313266646265663562393135663735a770726f66696c6583a46e616d65a3416461a5636f6c6f72a723336661333562a3626f74c3a46e6f6465d92438316537656431622d653165312d386531642d613063352d333765323964393235626235a96177617953696e6365c0a96c617374496e70757402a9696e70757448617368ce91871002a56d61746368c0a467616d6588a7706c617965727382a13184a17841a179cb405d600000000000a2647800a2647900a13284a178cb407b38e800000000a179cb407408e800000000a26478ffa2647900ab67617468657261626c65739382a178cd022aa179ccb682a178cc90a179cd010a82a178cc9fa179cd013eaa73636f7265626f61726482a13184a573636f726501a468656c6401a6726f756e647300a867616d6573576f6e00a13284a573636f726500a468656c6400a6726f756e647300a867616d6573576f6e00a563726f776ec0a5706861736581a46e616d65a7706c6179696e67a5726f756e6401a672616e646f6d94ce1c84ac37ced6c5e717cefda9bdf715a57469636b7300', '2026-12-26 22:04:26.592147+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 70, false, 54, '\x26fa493c004347308406', '2026-12-26 22:04:26.721711+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 76, false, 54, '\x268e581f', '2026-12-26 22:04:26.863476+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 86, false, 54, '\x26ee109105', '2026-12-26 22:04:27.007965+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 94, false, 54, '\x268e119004', '2026-12-26 22:04:27.129364+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 101, false, 54, '\x260e7a8200', '2026-12-26 22:04:27.240761+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 107, false, 54, '\x267e5a1f', '2026-12-26 22:04:27.35301+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 115, false, 54, '\x26de12080024f900', '2026-12-26 22:04:27.473404+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 121, false, 54, '\x265e5b1f', '2026-12-26 22:04:27.644959+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 129, false, 54, '\x26be139004', '2026-12-26 22:04:27.794099+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 141, false, 54, '\x26c480d003508a83808400', '2026-12-26 22:04:27.925378+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 152, false, 54, '\x26c483cc40504a008cf201', '2026-12-26 22:04:28.122399+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 161, false, 54, '\x26848624002739080c3001', '2026-12-26 22:04:28.260439+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 169, false, 54, '\x26c48880001004a004', '2026-12-26 22:04:28.37711+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 175, false, 54, '\x26c4cafa00', '2026-12-26 22:04:28.481008+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 182, false, 54, '\x2644cc1304', '2026-12-26 22:04:28.59993+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 189, false, 54, '\x2604ce2b2009807101', '2026-12-26 22:04:28.719163+00');


--
-- Data for Name: hostless_registry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_registry VALUES ('gather/golden', 4, '{"locks": {"v2-3270446358": [{"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}]}, "format": 1, "joined": 1, "members": [{"name": "golden", "port": 23939, "group": "v2-3270446358", "number": 1, "peerId": "d26c561e-6533-dcc4-7633-7815d73460e3", "address": "127.3.9.3", "isKnown": true, "process": "582e77a5ae301fe0fabbca02b1fc2c26", "challenged": 0, "isDraining": false}], "version": 4, "foundedMs": 1798322663986}');


--
-- Name: hostless_journal hostless_journal_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_journal
    ADD CONSTRAINT hostless_journal_pkey PRIMARY KEY (cluster, shard_group, room, epoch, seq, is_snapshot);


--
-- Name: hostless_registry hostless_registry_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_registry
    ADD CONSTRAINT hostless_registry_pkey PRIMARY KEY (cluster);


--
-- PostgreSQL database dump complete
--


