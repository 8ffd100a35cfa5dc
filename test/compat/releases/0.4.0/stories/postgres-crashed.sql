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
-- Name: hostless_rooms; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_rooms (
    cluster text NOT NULL,
    shard_group text NOT NULL,
    room text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    seq bigint NOT NULL,
    wake_at bigint NOT NULL,
    accounts text[] NOT NULL,
    listing bytea NOT NULL
);


--
-- Data for Name: hostless_format; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_format VALUES (1);


--
-- Data for Name: hostless_journal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 1, true, 31, '\x008fa4726f6f6da46d61696ea373657101a5636c6f636b00a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce71c0d1fda76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617401a5736561747390a56d617463688ba57374616765a56c6f626279a5726f756e6400a5726561647990a662616c6c6f7400a5766f74657390a7706c617965727390a5756e74696cc0a76177616974656490ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b65707490ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73c0a9656c61707365644d7300a6757365644d7300aa646561646c696e654d73c0a46177617990a467616d6583a56d6f76657390a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9206630373631393666373330306664343333383435373765316663376539616534', '2027-03-31 07:41:18.193874+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 7, false, 31, '\x26b50704000649bfe8c2ce4ae9d2dacac848c3e89ae69685f282e43355e10146e7cae2046c', '2027-03-31 07:41:18.402683+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 7, true, 9, '\x008fa4726f6f6da7636c6f73696e67a373657107a5636c6f636b05a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce75a0d197a76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617401a5736561747390a56d617463688ba57374616765a56c6f626279a5726f756e6400a5726561647990a662616c6c6f7400a5766f74657390a7706c617965727390a5756e74696cc0a76177616974656490ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b65707490ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73cb427941f299b6b000a9656c61707365644d73cd01f4a6757365644d7300aa646561646c696e654d73c0a46177617990a467616d6583a56d6f76657390a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9206531303265393534323931343364633433633531333937643561316230316133', '2027-03-31 07:41:18.402683+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 7, true, 12, '\x008fa4726f6f6da3776f6ea373657107a5636c6f636b05a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564cef8489663a76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617401a5736561747390a56d617463688ba57374616765a56c6f626279a5726f756e6400a5726561647990a662616c6c6f7400a5766f74657390a7706c617965727390a5756e74696cc0a76177616974656490ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b65707490ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73cb427941f299b6b000a9656c61707365644d73cd01f4a6757365644d7300aa646561646c696e654d73c0a46177617990a467616d6583a56d6f76657390a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9206139343835363238346637396633613339356533303733356336346561636463', '2027-03-31 07:41:18.402683+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 9, false, 31, '\x2612391e018048fa451776663a5716465746463a57164617904af7b656e686143687960d74232326636626462646433336360623536633830393432383935383536613235363169653235336434313739323438623436316462346260383435613763333730a27f76696c6562648ea16d656361a4416563af6c6f626773a52865303331346eaf64656964d6216639323232343d372136396d382531643d612063356d3423636665353736336067363763a56272757e64617488a163687960d44331643734356531383432343531346533623537313331656167363736346663623161386331316432376134353639633631333864363462356232626437323761a3636f656e74627289a46361a4616464a164617864a87560632c65627363a5716872001', '2027-03-31 07:41:18.559717+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 8, false, 9, '\x66dcc6ecf73ced3e939400', '2027-03-31 07:41:18.559717+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 8, false, 12, '\x66ccee6f374909', '2027-03-31 07:41:18.559717+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 12, false, 31, '\x26323d8f003048fa45177676da164637865646762a5716575736476748fa451776762a573657266757269a46067b23232663662646264643333636062373fa064797f6e6361788ca16e67656177656265ae6665a863756064747da1696e6566a26573687b61b579736b6d6d23213a316561327660687568643a3265733570627431a46d734b72c9417249fd90f06303a5716a7a001', '2027-03-31 07:41:18.748355+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 11, false, 9, '\x66dcc6ecf73ced3e13e9f1080044d22fbab033d3b9b230ba3232d2b9b230ba8054bab7b53237a4b039b46ca01b19311933333132311a9ab1b1311899329b191c981c1a199c9c1a9c329b18991ab3b09c1a99b2191a9a989b1c19321c191ab3301a313219181cb29ab09b99995338b937b334b6324152b7b0b6b2d120b2b0d2b137b637b9d391329c1a98993052b737b2b26c12b3189b1c1919199a969b18b39c169cb218b2963098b19a16b2b1319b9a9a1bb331981bb3d3b13a39b93237ba4052b4b039b46ca01a9b9819339b18983132181a9a31199bb0303119999b1832311a329a329a9b9c30319b1a9bb2b2309a1a199c9b1c339c999c1b331c1931b2989c1cb31bb29998d3b0b1b1b73a373a41d134b2d130b23052b230ba30543ab4329031b63ab1d1b9b2b8040d', '2027-03-31 07:41:18.748355+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 11, false, 12, '\x66ccee6f37911e8f004024fda20b3b339d2b0ba32b23239d2b0ba30b48a57b5b2b73430a9b43cb06ba9111933133132313a3a1191b1b839129b399c181c9a191c1c9a9c129b38991a9310bcba991299ba1a189b9c99121c391a1310ba311239381c121ab09bb99993985937b334b632b1324750b6b2b1b0d220b2b1d7b637b933b1d29c3a981990923757b232bcb26318bb1c9919191a169b98931cb69c1298b216b098319ab69211b1bb3a9a9b9311b83b9313b1dab93932b73a30b24450b9b43cb0632b389219b911993c991a1c9b9318391b181c9c9c989b9118381098bc93113a389b1a99199318b31b39929a3212b1b0b0ba3c1c9a93123330bc3b1312ba3b189390d1b1b7bab73a313144d231b0d230b23250ba30b43a5432b031963ab131b9d2b8b4bd000', '2027-03-31 07:41:18.748355+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 13, false, 31, '\x26e212', '2027-03-31 07:41:18.843755+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 12, false, 9, '\x66dcc6ecf73ced3e939600', '2027-03-31 07:41:18.843755+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 12, false, 12, '\x66ccee6f376909', '2027-03-31 07:41:18.843755+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 14, false, 31, '\x26f212', '2027-03-31 07:41:18.912816+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 13, false, 9, '\x66dcc6ecf73ced3e139700', '2027-03-31 07:41:18.912816+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 13, false, 12, '\x66ccee6f377109', '2027-03-31 07:41:18.912816+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 18, false, 31, '\x260646e602000649bfe8c2ce48c3eec2f248e7cac2e80246e7cae2208e100010927ed1859d918a858dad91ce9585d10590babd9195659398c5d8e4c8c8c8d0b4dcc498e5b4e094c590b584c18cd5b4908d8dd9d4d4dc988dc1dc988dce95c5451c15002824fda20b3b2b0d1ba32b23239d2b0ba30b180d1ba32b952b0b23cb33150b63637ba303189d2b8b9308', '2027-03-31 07:41:19.026736+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 14, false, 9, '\x66dcc6ecf73ced3e939700', '2027-03-31 07:41:19.026736+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 14, false, 12, '\x66ccee6f377909', '2027-03-31 07:41:19.026736+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 19, false, 31, '\x264625', '2027-03-31 07:41:19.07112+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 15, false, 9, '\x66dcc6ecf73ced3e332801', '2027-03-31 07:41:19.07112+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 15, false, 12, '\x66ccee6f378312', '2027-03-31 07:41:19.07112+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 20, false, 31, '\x265625', '2027-03-31 07:41:19.176635+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 16, false, 9, '\x66dcc6ecf73ced3eb32801', '2027-03-31 07:41:19.176635+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 16, false, 12, '\x66ccee6f378b12', '2027-03-31 07:41:19.176635+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 21, false, 31, '\x266625', '2027-03-31 07:41:19.267455+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 17, false, 9, '\x66dcc6ecf73ced3e332901', '2027-03-31 07:41:19.267455+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 17, false, 12, '\x66ccee6f379312', '2027-03-31 07:41:19.267455+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 22, false, 31, '\x267625', '2027-03-31 07:41:19.368964+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 18, false, 9, '\x66dcc6ecf73ced3eb32901', '2027-03-31 07:41:19.368964+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 18, false, 12, '\x66ccee6f379b12', '2027-03-31 07:41:19.368964+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 23, false, 31, '\x268625', '2027-03-31 07:41:19.482246+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 19, false, 9, '\x66dcc6ecf73ced3e332a01', '2027-03-31 07:41:19.482246+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 19, false, 12, '\x66ccee6f37a312', '2027-03-31 07:41:19.482246+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 22, false, 9, '\x66dcc6ecf73ced3eb3d273010083a45f746167a461776179a47365617401a3736571144708000849bfe8c2ce48c5c2c6d648e7cac2e80248dddec8cab249cc626c72646464685a6e62cc725a70ca62c85ac260c66a5ac8c6c66c6a6a6eccc6606ecc46e7cae22a8e0a0014927ed1859d95868dd1959191ce9585d1058c868dd195ca958591e5998a85b1b1bdd1018cce95c55904', '2027-03-31 07:41:19.590831+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 22, false, 12, '\x66ccee6f372b3d17003048fa451776461a761796473a57164617303a5716477184008090f48b2eec8c542c6c6c8d74ae2c8c2e80d4ed8dac2c9bc42cc62647464686a6e526c62ca705a72c86ac250c66aca6856c6ccca6a6e6c66c0ce6c66c74ae2caee2a8004021e9175dd85969d8185d1919e95c59185dc068d8185da95c5918599ea958181bdb1b1dc0e85c599c45', '2027-03-31 07:41:19.590831+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 24, false, 31, '\x269625', '2027-03-31 07:41:19.656971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 23, false, 9, '\x66dcc6ecf73ced3e332c01', '2027-03-31 07:41:19.656971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 23, false, 12, '\x66ccee6f37c312', '2027-03-31 07:41:19.656971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 1, true, 2, '\x008fa4726f6f6dbb717569636b2d2d33316a613571626670686538346a723573657032a373657101a5636c6f636b00a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce81dc8fbaa76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617401a5736561747390a56d617463688ba57374616765a56c6f626279a5726f756e6400a5726561647990a662616c6c6f7400a5766f74657390a7706c617965727390a5756e74696cc0a76177616974656490ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b65707490ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73c0a9656c61707365644d7300a6757365644d7300aa646561646c696e654d73c0a46177617990a467616d6583a56d6f76657390a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9206133396164316634386461663739663062303931663737386231653664663363', '2027-03-31 07:41:19.656971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 25, false, 31, '\x26a625', '2027-03-31 07:41:19.796973+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 25, false, 9, '\x66dcc6ecf73ced3eb3149914002824fda20b3b2b0d1ba32b23239d2b0ba30b180d1ba323b57ba32b33150b63637ba30b189d2b8bcb08', '2027-03-31 07:41:19.796973+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 24, false, 12, '\x66ccee6f37cb12', '2027-03-31 07:41:19.796973+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 3, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329503020083a45f746167a574696d6564a461744d73cb427941f29a3f5000a37365710212', '2027-03-31 07:41:19.796973+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 37, false, 31, '\x266a4a', '2027-03-31 07:41:20.67488+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 35, false, 9, '\x66dcc6ecf73ced3e535202', '2027-03-31 07:41:20.67488+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 35, false, 12, '\x66ccee6f372525', '2027-03-31 07:41:20.67488+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 16, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321625', '2027-03-31 07:41:20.67488+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 38, false, 31, '\x267a4a', '2027-03-31 07:41:20.773985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 36, false, 9, '\x66dcc6ecf73ced3ed35202', '2027-03-31 07:41:20.773985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 36, false, 12, '\x66ccee6f372d25', '2027-03-31 07:41:20.773985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 17, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322625', '2027-03-31 07:41:20.773985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 39, false, 31, '\x268a4a', '2027-03-31 07:41:20.920984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 37, false, 9, '\x66dcc6ecf73ced3e535302', '2027-03-31 07:41:20.920984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 37, false, 12, '\x66ccee6f373525', '2027-03-31 07:41:20.920984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 18, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323625', '2027-03-31 07:41:20.920984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 40, false, 31, '\x269a4a', '2027-03-31 07:41:20.964625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 38, false, 9, '\x66dcc6ecf73ced3ed35302', '2027-03-31 07:41:20.964625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 38, false, 12, '\x66ccee6f373d25', '2027-03-31 07:41:20.964625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 19, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324625', '2027-03-31 07:41:20.964625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 41, false, 31, '\x26aa4a', '2027-03-31 07:41:21.073177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 39, false, 9, '\x66dcc6ecf73ced3e535402', '2027-03-31 07:41:21.073177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 39, false, 12, '\x66ccee6f374525', '2027-03-31 07:41:21.073177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 20, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325625', '2027-03-31 07:41:21.073177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 42, false, 31, '\x26ba4a', '2027-03-31 07:41:21.164707+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 40, false, 9, '\x66dcc6ecf73ced3ed35402', '2027-03-31 07:41:21.164707+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 40, false, 12, '\x66ccee6f374d25', '2027-03-31 07:41:21.164707+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 27, false, 31, '\x26b62293020085a45f746167a56163746564a47365617401a3616374a4766f7465a662616c6c6f7401a37365711b01', '2027-03-31 07:41:19.860968+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 26, false, 9, '\x66dcc6ecf73ced3eb32d01', '2027-03-31 07:41:19.860968+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 26, false, 12, '\x66ccee6f37539149018042d22fbab0b3d2b031ba3232d2b9b230ba80d1b0313a52bb37ba3253b13036b637ba80d1b9b2388d00', '2027-03-31 07:41:19.860968+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 4, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325702', '2027-03-31 07:41:19.860968+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 28, false, 31, '\x26d625', '2027-03-31 07:41:19.918821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 27, false, 9, '\x66dcc6ecf73ced3e332e01', '2027-03-31 07:41:19.918821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 27, false, 12, '\x66ccee6f37e312', '2027-03-31 07:41:19.918821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 6, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322b321e018048fa451776663a5716465746463a57164617904af7b656e686143687960d74232326636626462646433336360623536633830393432383935383536613235363169653235336434313739323438623436316462346260383435613763333730a27f76696c6562648ea16d656361a4416563af6c6f626773a52865303331346eaf64656964d6216639323232343d372136396d382531643d612063356d3423636665353736336067363763a56272757e64617488a163687960d14738343731313667313162366336623336356432373338633738303337603032323364666461613236383230363237393436656233606238673138653064313731a3636f656e74627289a46361a4616464a164617864a87560632c65627363a57166710', '2027-03-31 07:41:19.918821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 29, false, 31, '\x26e625', '2027-03-31 07:41:19.978984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 28, false, 9, '\x66dcc6ecf73ced3eb32e01', '2027-03-31 07:41:19.978984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 28, false, 12, '\x66ccee6f37eb12', '2027-03-31 07:41:19.978984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 7, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328212', '2027-03-31 07:41:19.978984+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 30, false, 31, '\x26f6cf24000c927ed1859d9db685d18da195919dca95c5d595cdd11d927ed1859d99ca95c1bdc9d191cabdbdb5edc6d5a58dadb5b4ccc4a885d5c48999c1a195e1d0a8c9d5cc95c1c99cbec1d1a5bdb9cd05a2b285b99dd5859d958996b98dce95c51998ce9585d1959145c2dec888c99899899189d1d08c8d8dc1c898a6cd3dc195b90d9386d135cd2d0be505c96b6a01038cce95c57904', '2027-03-31 07:41:20.065122+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 31, false, 31, '\x260a4a', '2027-03-31 07:41:20.096748+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 29, false, 9, '\x66dcc6ecf73ced3e332f01', '2027-03-31 07:41:20.096748+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 29, false, 12, '\x66ccee6f37f312', '2027-03-31 07:41:20.096748+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 8, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329212', '2027-03-31 07:41:20.096748+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 9, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132a24705000a49bfe8c2ce4ac3c6e8cac848e7cac2e80246c3c6e84ae5cac2c8f24cc5c2d8d8dee80046e7cae21202', '2027-03-31 07:41:20.134976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 32, false, 31, '\x261a4a', '2027-03-31 07:41:20.180894+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 30, false, 9, '\x66dcc6ecf73ced3eb32f01', '2027-03-31 07:41:20.180894+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 30, false, 12, '\x66ccee6f37fb12', '2027-03-31 07:41:20.180894+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 10, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132b212', '2027-03-31 07:41:20.180894+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 11, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c22705000a49bfe8c2ce4ac3c6e8cac848e7cac2e80246c3c6e848eddee8ca4cc5c2d8d8dee80246e7cae21602', '2027-03-31 07:41:20.249011+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 33, false, 31, '\x262a4a', '2027-03-31 07:41:20.295358+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 31, false, 9, '\x66dcc6ecf73ced3e535002', '2027-03-31 07:41:20.295358+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 31, false, 12, '\x66ccee6f370525', '2027-03-31 07:41:20.295358+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 12, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132d212', '2027-03-31 07:41:20.295358+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 34, false, 31, '\x263a4a', '2027-03-31 07:41:20.356374+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 32, false, 9, '\x66dcc6ecf73ced3ed35002', '2027-03-31 07:41:20.356374+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 32, false, 12, '\x66ccee6f370d25', '2027-03-31 07:41:20.356374+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 13, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132e212', '2027-03-31 07:41:20.356374+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 35, false, 31, '\x264a4a', '2027-03-31 07:41:20.476982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 33, false, 9, '\x66dcc6ecf73ced3e535102', '2027-03-31 07:41:20.476982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 33, false, 12, '\x66ccee6f371525', '2027-03-31 07:41:20.476982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 14, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132f212', '2027-03-31 07:41:20.476982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 36, false, 31, '\x265a4a', '2027-03-31 07:41:20.568974+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 34, false, 9, '\x66dcc6ecf73ced3ed35102', '2027-03-31 07:41:20.568974+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 34, false, 12, '\x66ccee6f371d25', '2027-03-31 07:41:20.568974+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 15, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1320625', '2027-03-31 07:41:20.568974+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 68, false, 31, '\x264e8806', '2027-03-31 07:41:23.822412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 68, false, 9, '\x66dcc6ecf73ced3e734234', '2027-03-31 07:41:23.822412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 67, false, 12, '\x66ccee6f3717548723001049bfe8c2ce4ce7cac2e8cac848e7cac2e80452e9ded6cadc90c2e6d0b2816a6a707272726e6cc4cc646260ca6cc672ccc8c46aca6ec462c272626c62c8c872c6c26cc668666cccca6e6862c86062646872ca6660c660c8c86a6ec4706c6c4ee1e4deccd2d8ca0449ddc2daca4485de4ac7ded8dee44e4766cc72c4c8c648dddec8cab249cc626c72646464685a6e62cc725a70ca62c85ac260c66a5ac8c6c66c6a6a6eccc6606ecc4ec7eae4e4cadce80249d1c2e6d0b28162c272c6c2c6c6c8c26a7272c86ac6c866706ac66264cc6c62ca6acac47270c8c4c664c27060c464c270ca68c8c46a60c8c2cccccc60c664c464ca64c2666e604ec3c6c6deeadce80445d3c844c5de48c9c2e8c250e9d0ca40c6d8eac446e7cae28602', '2027-03-31 07:41:23.822412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 47, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132fa4403', '2027-03-31 07:41:23.822412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 69, false, 31, '\x266e9400', '2027-03-31 07:41:23.889311+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 69, false, 9, '\x66dcc6ecf73ced3e73a304', '2027-03-31 07:41:23.889311+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 68, false, 12, '\x66ccee6f372f4a', '2027-03-31 07:41:23.889311+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 48, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321a4b', '2027-03-31 07:41:23.889311+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 70, false, 31, '\x267e3c1c018048fa451776663a5716465746463a57164627904af7b656e686143687960d54538393939373632366261303536633966346265653762316139613631343469633166633463363635676431343061323439353360333064346567323866363730a27f76696c6562648ea16d656262af4563af6c6f626773a32639623463646eaf64656964d6216639323232343d372136396d382531643d612063356d3423636665353736336067363763a56272757e64617488a163687960d14566313264676332616563633364606639363836343136686938343232336362633463316235633232323561633735303534636361323464313234686530663731a3636f656e74627289a46262af6464a164617864a87560632c65627363a57166714', '2027-03-31 07:41:23.958554+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 71, false, 31, '\x268e9400', '2027-03-31 07:41:24.000732+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 70, false, 9, '\x66dcc6ecf73ced3ef3a304', '2027-03-31 07:41:24.000732+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 69, false, 12, '\x66ccee6f37374a', '2027-03-31 07:41:24.000732+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 49, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322a4b', '2027-03-31 07:41:24.000732+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 72, false, 31, '\x269e9400', '2027-03-31 07:41:24.10949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 71, false, 9, '\x66dcc6ecf73ced3e73a404', '2027-03-31 07:41:24.10949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 70, false, 12, '\x66ccee6f373f4a', '2027-03-31 07:41:24.10949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 50, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323a4b', '2027-03-31 07:41:24.10949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 73, false, 31, '\x26ae9400', '2027-03-31 07:41:24.182233+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 72, false, 9, '\x66dcc6ecf73ced3ef3a404', '2027-03-31 07:41:24.182233+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 21, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326625', '2027-03-31 07:41:21.164707+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 43, false, 31, '\x26ca4a', '2027-03-31 07:41:21.290312+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 41, false, 9, '\x66dcc6ecf73ced3e535502', '2027-03-31 07:41:21.290312+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 41, false, 12, '\x66ccee6f375525', '2027-03-31 07:41:21.290312+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 22, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327625', '2027-03-31 07:41:21.290312+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 44, false, 31, '\x26da4a', '2027-03-31 07:41:21.372185+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 42, false, 9, '\x66dcc6ecf73ced3ed35502', '2027-03-31 07:41:21.372185+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 42, false, 12, '\x66ccee6f375d25', '2027-03-31 07:41:21.372185+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 23, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328625', '2027-03-31 07:41:21.372185+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 45, false, 31, '\x26ea4a', '2027-03-31 07:41:21.464791+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 43, false, 9, '\x66dcc6ecf73ced3e535602', '2027-03-31 07:41:21.464791+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 43, false, 12, '\x66ccee6f376525', '2027-03-31 07:41:21.464791+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 24, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329625', '2027-03-31 07:41:21.464791+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 46, false, 31, '\x26fa4a', '2027-03-31 07:41:21.580997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 44, false, 9, '\x66dcc6ecf73ced3ed35602', '2027-03-31 07:41:21.580997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 44, false, 12, '\x66ccee6f376d25', '2027-03-31 07:41:21.580997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 25, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132a625', '2027-03-31 07:41:21.580997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 47, false, 31, '\x260a4b', '2027-03-31 07:41:21.664932+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 45, false, 9, '\x66dcc6ecf73ced3e535702', '2027-03-31 07:41:21.664932+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 45, false, 12, '\x66ccee6f377525', '2027-03-31 07:41:21.664932+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 26, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132b625', '2027-03-31 07:41:21.664932+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 48, false, 31, '\x261a4b', '2027-03-31 07:41:21.773769+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 46, false, 9, '\x66dcc6ecf73ced3ed35702', '2027-03-31 07:41:21.773769+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 46, false, 12, '\x66ccee6f377d25', '2027-03-31 07:41:21.773769+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 27, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c625', '2027-03-31 07:41:21.773769+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 49, false, 31, '\x262a4b', '2027-03-31 07:41:21.863298+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 47, false, 9, '\x66dcc6ecf73ced3e535802', '2027-03-31 07:41:21.863298+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 47, false, 12, '\x66ccee6f378525', '2027-03-31 07:41:21.863298+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 28, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132d625', '2027-03-31 07:41:21.863298+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 50, false, 31, '\x263a4b', '2027-03-31 07:41:21.97699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 48, false, 9, '\x66dcc6ecf73ced3ed35802', '2027-03-31 07:41:21.97699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 48, false, 12, '\x66ccee6f378d25', '2027-03-31 07:41:21.97699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 29, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132e625', '2027-03-31 07:41:21.97699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 51, false, 31, '\x264a4b', '2027-03-31 07:41:22.07385+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 49, false, 9, '\x66dcc6ecf73ced3e535902', '2027-03-31 07:41:22.07385+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 49, false, 12, '\x66ccee6f379525', '2027-03-31 07:41:22.07385+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 30, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132f625', '2027-03-31 07:41:22.07385+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 52, false, 31, '\x265a4b', '2027-03-31 07:41:22.163483+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 50, false, 9, '\x66dcc6ecf73ced3ed35902', '2027-03-31 07:41:22.163483+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 50, false, 12, '\x66ccee6f379d25', '2027-03-31 07:41:22.163483+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 31, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1320a4a', '2027-03-31 07:41:22.163483+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 53, false, 31, '\x266a4b', '2027-03-31 07:41:22.258665+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 51, false, 9, '\x66dcc6ecf73ced3e535a02', '2027-03-31 07:41:22.258665+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 51, false, 12, '\x66ccee6f37a525', '2027-03-31 07:41:22.258665+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 32, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321a4a', '2027-03-31 07:41:22.258665+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 54, false, 31, '\x267a4b', '2027-03-31 07:41:22.372988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 52, false, 9, '\x66dcc6ecf73ced3ed35a02', '2027-03-31 07:41:22.372988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 52, false, 12, '\x66ccee6f37ad25', '2027-03-31 07:41:22.372988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 33, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322a4a', '2027-03-31 07:41:22.372988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 55, false, 31, '\x268a4b', '2027-03-31 07:41:22.462207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 53, false, 9, '\x66dcc6ecf73ced3e535b02', '2027-03-31 07:41:22.462207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 53, false, 12, '\x66ccee6f37b525', '2027-03-31 07:41:22.462207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 34, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323a4a', '2027-03-31 07:41:22.462207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 56, false, 31, '\x269a4b', '2027-03-31 07:41:22.579779+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 54, false, 9, '\x66dcc6ecf73ced3ed35b02', '2027-03-31 07:41:22.579779+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 54, false, 12, '\x66ccee6f37bd25', '2027-03-31 07:41:22.579779+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 35, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324a4a', '2027-03-31 07:41:22.579779+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 57, false, 31, '\x26aa4b', '2027-03-31 07:41:22.670153+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 55, false, 9, '\x66dcc6ecf73ced3e535c02', '2027-03-31 07:41:22.670153+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 55, false, 12, '\x66ccee6f37c525', '2027-03-31 07:41:22.670153+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 36, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325a4a', '2027-03-31 07:41:22.670153+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 58, false, 31, '\x26ba4b', '2027-03-31 07:41:22.789978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 56, false, 9, '\x66dcc6ecf73ced3ed35c02', '2027-03-31 07:41:22.789978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 56, false, 12, '\x66ccee6f37cd25', '2027-03-31 07:41:22.789978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 37, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326a4a', '2027-03-31 07:41:22.789978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 57, false, 9, '\x66dcc6ecf73ced3e53fd70040022e9175dd899e95c59185d1919e95c59189d402adddb5a991b52d81c5a36504d0d4e4e4ece8d8d98994c0c4c99cd588e1999584dd98d584c584e8c4d0c1959ce5898cd18cd8c8d59d90d4d0c194c8c0c4d4ed90ccc180c1959cd8d188e8dcd299cdc9b591a5b9920a95b585b99a8d05be9d81bdb9bdce9c88c598e18d918a9db1b59593689598c4d8e8c8c0c4dcb4d8c594e0b4e590c594b18cc584d0bd9d8984d4dcd8dd918cc8dd9e9589d9c5c991b5d20295ad81c5a361019999918d9d8d8980c590c8dd88d4c8dcd58d94c4ccd9859cc4c8ccd4c180dd94c0c8c9959590e9919198c588d0c4c8cd958194ed94dce4d0d4ccd4dced818cc69d8d8d85b9d1b9da0681a99a8d81b2959185d182a1d5a19c8185b9dd8e85c595c4e', '2027-03-31 07:41:22.830612+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 59, false, 31, '\x26ca4b', '2027-03-31 07:41:22.873216+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 58, false, 9, '\x66dcc6ecf73ced3ed35d02', '2027-03-31 07:41:22.873216+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 57, false, 12, '\x66ccee6f37d525', '2027-03-31 07:41:22.873216+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 38, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327a4a', '2027-03-31 07:41:22.873216+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 60, false, 31, '\x26da4b', '2027-03-31 07:41:22.962596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 59, false, 9, '\x66dcc6ecf73ced3e535e02', '2027-03-31 07:41:22.962596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 58, false, 12, '\x66ccee6f37dd25', '2027-03-31 07:41:22.962596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 39, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328a4a', '2027-03-31 07:41:22.962596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 61, false, 31, '\x26ea4b', '2027-03-31 07:41:23.077499+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 60, false, 9, '\x66dcc6ecf73ced3ed35e02', '2027-03-31 07:41:23.077499+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 59, false, 12, '\x66ccee6f37e525', '2027-03-31 07:41:23.077499+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 40, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329a4a', '2027-03-31 07:41:23.077499+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 61, false, 9, '\x66dcc6ecf73ced3e53ff18024021e9175dd8d969d8185dda9bdb9ca8589ec069d8185dda9bdb5c24eb9b1c59991cc89d5c59181d5aa95818dd189aa0e95c991b59995c36500c4d580d4c4e8d188e4ccd4d590dcd188cd84ccd8d59d94c8cd9180d19194c8d584e4e0d59cc8c198d0d4e1999998c4d4d4d0c0ecdcd8c190c4e8d190e4d4c8ea95b5d9b58995cc0e85c595c4f', '2027-03-31 07:41:23.164729+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'Øutbox-9', 3, 1, true, 9, '\x0091a7636c6f73696e67', '2027-03-31 07:41:23.164729+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 62, false, 31, '\x26fa4b', '2027-03-31 07:41:23.302737+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 62, false, 9, '\x66dcc6ecf73ced3ed35f02', '2027-03-31 07:41:23.302737+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 60, false, 12, '\x66ccee6f37ed25', '2027-03-31 07:41:23.302737+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 41, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132aa4a', '2027-03-31 07:41:23.302737+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 63, false, 31, '\x260e9400', '2027-03-31 07:41:23.36103+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 63, false, 9, '\x66dcc6ecf73ced3e73a004', '2027-03-31 07:41:23.36103+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 61, false, 12, '\x66ccee6f37f525', '2027-03-31 07:41:23.36103+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 42, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ba4a', '2027-03-31 07:41:23.36103+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 64, false, 31, '\x261e9400', '2027-03-31 07:41:23.399463+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 64, false, 9, '\x66dcc6ecf73ced3ef3a004', '2027-03-31 07:41:23.399463+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 62, false, 12, '\x66ccee6f37fd25', '2027-03-31 07:41:23.399463+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 43, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ca4a', '2027-03-31 07:41:23.399463+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 66, false, 31, '\x262e8806', '2027-03-31 07:41:23.664744+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 66, false, 9, '\x66dcc6ecf73ced3e734134', '2027-03-31 07:41:23.664744+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 64, false, 12, '\x66ccee6f37074403', '2027-03-31 07:41:23.664744+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 45, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132da4403', '2027-03-31 07:41:23.664744+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 81, false, 31, '\x26eeb873010083a45f746167a461776179a47365617402a37365714d4708000849bfe8c2ce48c5c2c6d648e7cac2e80448dddec8cab249cc626c72646464685a6e62cc725a70ca62c85ac260c66a5ac8c6c66c6a6a6eccc6606ecc46e7cae29c4e200014927ed1859d9d868dd1a5bdb9cd898ae5099c868dd1a5bdb9cd459ece85e581bcb995958a85d18da1099ace95b99195c96503c1889985e1d084e188d598c18895c58489c998d5c4e4dc98cde4c890c98ccdccc8e0c0dccce4d0d488c5dcdc8cd9c08ce59491cd948599959995998595d5988d99bad5b58995c9058cce95c53d1d52001824fda20b3b3b6d0ba31b432b233b952b8bab2b9ba33b24fda20b3b33952b837b93a323957b7b6bdb8dab4b1b5b6b699989510bab89133383432bc3a15193ab992b8393397d83a34b7b739b0b44650b733bab0b3b2b132d731b9d2b8bb3319d2b0ba32b239384bd9111933133132313a3a1191b1b839181ada9c1c9c9c9b9b1113393898129b319334d9b7b822b731b260da36b9a5b16ca0b92df948304189d2b8b839200', '2027-03-31 07:41:24.608957+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 76, false, 9, '\x66dcc6ecf73ced3ef3a604', '2027-03-31 07:41:24.608957+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 76, false, 12, '\x66ccee6f376f4a', '2027-03-31 07:41:24.608957+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 71, false, 12, '\x66ccee6f37474a', '2027-03-31 07:41:24.182233+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 51, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324a4b', '2027-03-31 07:41:24.182233+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 72, false, 12, '\x66ccee6f374f9e3e002824fda20b3b3b0d1ba34b7b739b1315cb13380d1ba34b7b739b8b1cbd4b732b150ba31b4313349d2b73232b93cb068a81a1b121c331c39121b3098399c9b9c9199b3113138b09cb91b931a331130b9b2933938921330b1b23a381318ba99989193383299bc9b19921b33113bb11cb3175ab6b132b930b189d2b8b430a', '2027-03-31 07:41:24.226572+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 52, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325a1f8e004024fda20b3b339d2b0ba32b23239d2b0ba31348a57b5b2b73430a9b43cb06aaa9c1c9c9c9b9b1113393898129b319cb312313ab29bb118b09cb89b1892123cb190bb319a399b1312bbba18921838991a1c9299b8119832123abb911c3b1b13985937b334b632b1324750b6b2b13157a2b1d7b637b933b1d9931cb11231b23757b232bcb26318bb1c9919191a169b98931cb69c1298b216b098319ab69211b1bb3a9a9b9311b83b9313b1dab93932b73a30b24450b9b43cb068a81299b91c991191b8b218b81a911332bbb91a9c999b9111b13c3a181290b1313cbc199191bcb19a3c189c9a121c3c1b1b1a99909ab19c319c3890923c309c3390d1b1b7bab73a313144d2313157b23250ba30b43a5432b031963ab131b9d2b8ba309', '2027-03-31 07:41:24.226572+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'Øutbox-12', 3, 1, true, 12, '\x0091a3776f6e', '2027-03-31 07:41:24.226572+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 74, false, 31, '\x26be9400', '2027-03-31 07:41:24.284625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 73, false, 9, '\x66dcc6ecf73ced3e73a504', '2027-03-31 07:41:24.284625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 73, false, 12, '\x66ccee6f37574a', '2027-03-31 07:41:24.284625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 53, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326a4b', '2027-03-31 07:41:24.284625+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 75, false, 31, '\x26ce9400', '2027-03-31 07:41:24.400976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 74, false, 9, '\x66dcc6ecf73ced3ef3a504', '2027-03-31 07:41:24.400976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 74, false, 12, '\x66ccee6f375f4a', '2027-03-31 07:41:24.400976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 54, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327a4b', '2027-03-31 07:41:24.400976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 76, false, 31, '\x26de9400', '2027-03-31 07:41:24.515304+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 75, false, 9, '\x66dcc6ecf73ced3e73a604', '2027-03-31 07:41:24.515304+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 75, false, 12, '\x66ccee6f37674a', '2027-03-31 07:41:24.515304+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 55, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328a4b', '2027-03-31 07:41:24.515304+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 92, false, 31, '\x26de9500', '2027-03-31 07:41:25.450137+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 84, false, 9, '\x66dcc6ecf73ced3ef3aa04', '2027-03-31 07:41:25.450137+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 84, false, 12, '\x66ccee6f37af4a', '2027-03-31 07:41:25.450137+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 66, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323e9400', '2027-03-31 07:41:25.450137+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 93, false, 31, '\x26ee9500', '2027-03-31 07:41:25.496511+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 85, false, 9, '\x66dcc6ecf73ced3e73ab04', '2027-03-31 07:41:25.496511+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 85, false, 12, '\x66ccee6f37b74a', '2027-03-31 07:41:25.496511+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 67, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324e9400', '2027-03-31 07:41:25.496511+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 94, false, 31, '\x26fe9500', '2027-03-31 07:41:25.606095+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 86, false, 9, '\x66dcc6ecf73ced3ef3ab04', '2027-03-31 07:41:25.606095+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 86, false, 12, '\x66ccee6f37bf4a', '2027-03-31 07:41:25.606095+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 68, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325e9400', '2027-03-31 07:41:25.606095+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 96, false, 31, '\x260ecab9008041d22fbab033d2b0bbb03cd2b9b2303a81d1b9b2b8af23040084a45f746167a46261636ba47365617402a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a37365716001', '2027-03-31 07:41:25.659012+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 89, false, 9, '\x66dcc6ecf73ced3e734ccf05000c927ed1859d9186dd85e591ce9585d1058cce95c55d9d0b001824fda20b3b230dbb0bcb239d2b0ba313189d2b8bc33a42004048fa451776462a1636b6463a5716461740eaf64656964d6216639323232343d372136396d382531643d612063356d3423636665353736336067363363a57169715', '2027-03-31 07:41:25.659012+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 90, false, 12, '\x66ccee6f37c7ccb9008041d22fbab033d2b0bbb03cd2b9b230ba80d1b9b2b8ab73010083a45f746167a461776179a47365617402a3736571584708000849bfe8c2ce48c5c2c6d648e7cac2e80448dddec8cab249cc626c72646464685a6e62cc725a70ca62c85ac260c66a5ac8c6c66c6a6a6eccc6606ecc46e7cae2b28e100010927ed1859d918a858dad91ce9585d10590babd9195659398c5d8e4c8c8c8d0b4dcc498e5b4e094c590b584c18cd5b4908d8dd9d4d4dc988dc1dc988dce95c56905', '2027-03-31 07:41:25.659012+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 57, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329ae504024021e9175dd8d969d8185dda9bdb9ca8589ec069d8185dda9bdb5ce4e95c581e08dddd5ba95818dd189aa0e95c991b59995c36904c8e9858580c8ecd8c184e58184d0d8e984c0c8e4cd98d4d99cd8dcc58198d0d4e0e4d594c0c190c194e5999cc4c8c59980dcc98184e98590d5999990c4e1999a95b5d9b58995cc0e85c591c8e04', '2027-03-31 07:41:24.608957+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 83, false, 31, '\x263e894c210014927ed1859d9d868dd1a5bdb9cd898ae5099c868dd1a5bdb9cd45aebec99195c981ccd185b5c1958a85d18da1099ace95b99195c96503c1889985e1d084e188d598c18895c58489c998d5c4e4dc98cde4c890c98ccdccc8e0c0dccce4d0d488c5dcdc8cd9c08ce59491cd948599959995998595d5988d99bad5b58995c9098cce95c54d05', '2027-03-31 07:41:24.696988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 77, false, 9, '\x66dcc6ecf73ced3e73a704', '2027-03-31 07:41:24.696988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 77, false, 12, '\x66ccee6f37774a', '2027-03-31 07:41:24.696988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 59, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ba45e610000a49bfe8c2ce4ec3c6e8d2dedce644c5f2044ec3c6e8d2dedce6225bdfe4c8cae440ccd8deeecae4e64ac5c2e8c6d0044de7cadcc8cae4b2816472c4c4c262706c66c470c2c2686a70c464627064ca6e6cca6c6e64c6ca686c707268ca6262c860c870caca646662ccc26c60c6c470c2cc6ac8cacc6470cac84cddeadac4cae40446e7cae27602', '2027-03-31 07:41:24.696988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'Øutbox-2', 3, 1, true, 2, '\x0091bb717569636b2d2d33316a613571626670686538346a723573657032', '2027-03-31 07:41:24.696988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'Øutbox-31', 3, 1, true, 31, '\x0091a46d61696e', '2027-03-31 07:41:24.696988+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 84, false, 31, '\x265e3d5e004048fa451776763a574647c7564636ba5696972d6206736313936363763303036346463333834353737353166336765396135646d312631ae6367757262728fab6365c6a17c65657f63a4717d606074256c6966657265746363a57164715', '2027-03-31 07:41:24.766709+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 85, false, 31, '\x266e9500', '2027-03-31 07:41:24.81062+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 78, false, 9, '\x66dcc6ecf73ced3ef3a704', '2027-03-31 07:41:24.81062+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 78, false, 12, '\x66ccee6f377f4a', '2027-03-31 07:41:24.81062+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 60, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132da4b', '2027-03-31 07:41:24.81062+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 86, false, 31, '\x267e9500', '2027-03-31 07:41:24.868681+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 79, false, 9, '\x66dcc6ecf73ced3e73a804', '2027-03-31 07:41:24.868681+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 79, false, 12, '\x66ccee6f37874a', '2027-03-31 07:41:24.868681+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 61, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ea4b', '2027-03-31 07:41:24.868681+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 87, false, 31, '\x268e3d86005048fa451776761a364697f6e636272a9627701a364697f6e63617c9fa26475626070217263756c6562a1646378626683a57e6465626970d0423661686431386235663062356161326266356139373633693234326333633238303733393435323167373336603339653463653166656665666165656633666ea56d726562637303a57167715', '2027-03-31 07:41:24.933448+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 88, false, 31, '\x269e9500', '2027-03-31 07:41:25.028982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 80, false, 9, '\x66dcc6ecf73ced3ef3a804', '2027-03-31 07:41:25.028982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 80, false, 12, '\x66ccee6f378f4a', '2027-03-31 07:41:25.028982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 62, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132fa4b', '2027-03-31 07:41:25.028982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 89, false, 31, '\x26ae9500', '2027-03-31 07:41:25.201728+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 81, false, 9, '\x66dcc6ecf73ced3e73a904', '2027-03-31 07:41:25.201728+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 81, false, 12, '\x66ccee6f37974a', '2027-03-31 07:41:25.201728+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 63, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1320e9400', '2027-03-31 07:41:25.201728+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 90, false, 31, '\x26be9500', '2027-03-31 07:41:25.295197+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 82, false, 9, '\x66dcc6ecf73ced3ef3a904', '2027-03-31 07:41:25.295197+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 82, false, 12, '\x66ccee6f379f4a', '2027-03-31 07:41:25.295197+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 64, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321e9400', '2027-03-31 07:41:25.295197+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 91, false, 31, '\x26ce9500', '2027-03-31 07:41:25.379035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 83, false, 9, '\x66dcc6ecf73ced3e73aa04', '2027-03-31 07:41:25.379035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 83, false, 12, '\x66ccee6f37a74a', '2027-03-31 07:41:25.379035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 65, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322e9400', '2027-03-31 07:41:25.379035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 104, false, 31, '\x269e9600', '2027-03-31 07:41:26.176861+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 96, false, 9, '\x66dcc6ecf73ced3ef3b004', '2027-03-31 07:41:26.176861+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 96, false, 12, '\x66ccee6f370f4b', '2027-03-31 07:41:26.176861+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 78, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132fe9400', '2027-03-31 07:41:26.176861+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 105, false, 31, '\x26ae9600', '2027-03-31 07:41:26.29928+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 97, false, 9, '\x66dcc6ecf73ced3e73b104', '2027-03-31 07:41:26.29928+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 97, false, 12, '\x66ccee6f37174b', '2027-03-31 07:41:26.29928+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 79, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1320e9500', '2027-03-31 07:41:26.29928+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 106, false, 31, '\x26be9600', '2027-03-31 07:41:26.37202+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 98, false, 9, '\x66dcc6ecf73ced3ef3b104', '2027-03-31 07:41:26.37202+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 98, false, 12, '\x66ccee6f371f4b', '2027-03-31 07:41:26.37202+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 80, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321e9500', '2027-03-31 07:41:26.37202+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 107, false, 31, '\x26ce9600', '2027-03-31 07:41:26.504007+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 99, false, 9, '\x66dcc6ecf73ced3e73b204', '2027-03-31 07:41:26.504007+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 99, false, 12, '\x66ccee6f37274b', '2027-03-31 07:41:26.504007+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 81, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322e9500', '2027-03-31 07:41:26.504007+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 108, false, 31, '\x26de9600', '2027-03-31 07:41:26.688977+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 100, false, 9, '\x66dcc6ecf73ced3ef3b204', '2027-03-31 07:41:26.688977+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 100, false, 12, '\x66ccee6f372f4b', '2027-03-31 07:41:26.688977+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 82, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323e9500', '2027-03-31 07:41:26.688977+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 110, false, 31, '\x26ee8a06', '2027-03-31 07:41:26.844329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 102, false, 9, '\x66dcc6ecf73ced3e735334', '2027-03-31 07:41:26.844329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 102, false, 12, '\x66ccee6f37374503', '2027-03-31 07:41:26.844329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 84, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324e8906', '2027-03-31 07:41:26.844329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 111, false, 31, '\x260e9700', '2027-03-31 07:41:26.947801+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 103, false, 9, '\x66dcc6ecf73ced3e73b404', '2027-03-31 07:41:26.947801+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 103, false, 12, '\x66ccee6f37474b', '2027-03-31 07:41:26.947801+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 85, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326e9500', '2027-03-31 07:41:26.947801+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 128, false, 31, '\x2644a004', '2027-03-31 07:41:28.576647+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 120, false, 9, '\x66dcc6ecf73ced3ef3bc04', '2027-03-31 07:41:28.576647+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 120, false, 12, '\x66ccee6f37cf4b', '2027-03-31 07:41:28.576647+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 69, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326e3c17003048fa451776461a761796473a57164627303a57165714', '2027-03-31 07:41:25.659012+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 99, false, 31, '\x262eaacc05000c927ed1859d9186dd85e591ce9585d1058cce95c5891d21002024fda20b3b23150b1b5b239d2b0ba30b20757b232bcb26318bb1c9919191a169b98931cb69c1298b216b098319ab69211b1bb3a9a9b9311b83b9311b9d2b8b1b0b', '2027-03-31 07:41:25.707696+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 91, false, 9, '\x66dcc6ecf73ced3ef34d6484008090f48b2eec8c542c6c6c8d74ae2c8c4e80d4ed8dac2c9bc42cc62647464686a6e526c62ca705a72c86ac250c66aca6856c6ccca6a6e6c66c0ce6c66c74ae2c6e2b', '2027-03-31 07:41:25.707696+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 91, false, 12, '\x66ccee6f37e74a', '2027-03-31 07:41:25.707696+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 73, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327e18990b001824fda20b3b230dbb0bcb239d2b0ba30b189d2b8b3b3a42004048fa451776462a1636b6463a5716461740eaf64656964d6216639323232343d372136396d382531643d612063356d3423636665353736336067363363a5716877484008090f48b2eec8c542c6c6c8d74ae2c8c4e80d4ed8dac2c9bc42cc62647464686a6e526c62ca705a72c86ac250c66aca6856c6ccca6a6e6c66c0ce6c66c74ae2c2e29', '2027-03-31 07:41:25.707696+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 100, false, 31, '\x265e9600', '2027-03-31 07:41:25.783664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 92, false, 9, '\x66dcc6ecf73ced3ef3ae04', '2027-03-31 07:41:25.783664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 92, false, 12, '\x66ccee6f37ef4a', '2027-03-31 07:41:25.783664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 74, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132be9400', '2027-03-31 07:41:25.783664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 101, false, 31, '\x266e9600', '2027-03-31 07:41:25.888063+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 93, false, 9, '\x66dcc6ecf73ced3e73af04', '2027-03-31 07:41:25.888063+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 93, false, 12, '\x66ccee6f37f74a', '2027-03-31 07:41:25.888063+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 75, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ce9400', '2027-03-31 07:41:25.888063+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 102, false, 31, '\x267e9600', '2027-03-31 07:41:25.992997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 94, false, 9, '\x66dcc6ecf73ced3ef3af04', '2027-03-31 07:41:25.992997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 94, false, 12, '\x66ccee6f37ff4a', '2027-03-31 07:41:25.992997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 76, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132de9400', '2027-03-31 07:41:25.992997+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 103, false, 31, '\x268e9600', '2027-03-31 07:41:26.087262+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 95, false, 9, '\x66dcc6ecf73ced3e73b004', '2027-03-31 07:41:26.087262+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 95, false, 12, '\x66ccee6f37074b', '2027-03-31 07:41:26.087262+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 77, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ee9400', '2027-03-31 07:41:26.087262+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 112, false, 31, '\x261e9700', '2027-03-31 07:41:26.993553+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 104, false, 9, '\x66dcc6ecf73ced3ef3b404', '2027-03-31 07:41:26.993553+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 104, false, 12, '\x66ccee6f374f4b', '2027-03-31 07:41:26.993553+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 86, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327e9500', '2027-03-31 07:41:26.993553+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 113, false, 31, '\x262e9700', '2027-03-31 07:41:27.055604+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 105, false, 9, '\x66dcc6ecf73ced3e73b504', '2027-03-31 07:41:27.055604+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 105, false, 12, '\x66ccee6f37574b', '2027-03-31 07:41:27.055604+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 87, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328e9500', '2027-03-31 07:41:27.055604+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 114, false, 31, '\x263e9700', '2027-03-31 07:41:27.176072+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 106, false, 9, '\x66dcc6ecf73ced3ef3b504', '2027-03-31 07:41:27.176072+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 106, false, 12, '\x66ccee6f375f4b', '2027-03-31 07:41:27.176072+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 88, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329e9500', '2027-03-31 07:41:27.176072+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 115, false, 31, '\x264e9700', '2027-03-31 07:41:27.267976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 107, false, 9, '\x66dcc6ecf73ced3e73b604', '2027-03-31 07:41:27.267976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 107, false, 12, '\x66ccee6f37674b', '2027-03-31 07:41:27.267976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 89, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ae9500', '2027-03-31 07:41:27.267976+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 116, false, 31, '\x265e9700', '2027-03-31 07:41:27.36742+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 108, false, 9, '\x66dcc6ecf73ced3ef3b604', '2027-03-31 07:41:27.36742+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 108, false, 12, '\x66ccee6f376f4b', '2027-03-31 07:41:27.36742+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 90, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132be9500', '2027-03-31 07:41:27.36742+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 117, false, 31, '\x266e9700', '2027-03-31 07:41:27.482548+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 109, false, 9, '\x66dcc6ecf73ced3e73b704', '2027-03-31 07:41:27.482548+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 109, false, 12, '\x66ccee6f37774b', '2027-03-31 07:41:27.482548+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 91, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ce9500', '2027-03-31 07:41:27.482548+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 118, false, 31, '\x267e9700', '2027-03-31 07:41:27.5727+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 110, false, 9, '\x66dcc6ecf73ced3ef3b704', '2027-03-31 07:41:27.5727+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 110, false, 12, '\x66ccee6f377f4b', '2027-03-31 07:41:27.5727+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 92, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132de9500', '2027-03-31 07:41:27.5727+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 119, false, 31, '\x268e9700', '2027-03-31 07:41:27.662873+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 111, false, 9, '\x66dcc6ecf73ced3e73b804', '2027-03-31 07:41:27.662873+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 111, false, 12, '\x66ccee6f37874b', '2027-03-31 07:41:27.662873+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 93, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ee9500', '2027-03-31 07:41:27.662873+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 120, false, 31, '\x269e9700', '2027-03-31 07:41:27.774235+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 112, false, 9, '\x66dcc6ecf73ced3ef3b804', '2027-03-31 07:41:27.774235+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 112, false, 12, '\x66ccee6f378f4b', '2027-03-31 07:41:27.774235+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 94, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132fe9500', '2027-03-31 07:41:27.774235+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 121, false, 31, '\x26ae9700', '2027-03-31 07:41:27.879879+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 113, false, 9, '\x66dcc6ecf73ced3e73b904', '2027-03-31 07:41:27.879879+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 113, false, 12, '\x66ccee6f37974b', '2027-03-31 07:41:27.879879+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 95, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1320e9600', '2027-03-31 07:41:27.879879+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 122, false, 31, '\x26be9700', '2027-03-31 07:41:27.974191+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 114, false, 9, '\x66dcc6ecf73ced3ef3b904', '2027-03-31 07:41:27.974191+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 114, false, 12, '\x66ccee6f379f4b', '2027-03-31 07:41:27.974191+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 96, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321e9600', '2027-03-31 07:41:27.974191+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 123, false, 31, '\x26ce9700', '2027-03-31 07:41:28.060412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 115, false, 9, '\x66dcc6ecf73ced3e73ba04', '2027-03-31 07:41:28.060412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 115, false, 12, '\x66ccee6f37a74b', '2027-03-31 07:41:28.060412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 97, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322e9600', '2027-03-31 07:41:28.060412+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 124, false, 31, '\x26de9700', '2027-03-31 07:41:28.181467+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 116, false, 9, '\x66dcc6ecf73ced3ef3ba04', '2027-03-31 07:41:28.181467+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 116, false, 12, '\x66ccee6f37af4b', '2027-03-31 07:41:28.181467+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 98, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323e9600', '2027-03-31 07:41:28.181467+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 125, false, 31, '\x26ee9700', '2027-03-31 07:41:28.278004+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 117, false, 9, '\x66dcc6ecf73ced3e73bb04', '2027-03-31 07:41:28.278004+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 117, false, 12, '\x66ccee6f37b74b', '2027-03-31 07:41:28.278004+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 99, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324e9600', '2027-03-31 07:41:28.278004+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 126, false, 31, '\x26fe9700', '2027-03-31 07:41:28.364959+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 118, false, 9, '\x66dcc6ecf73ced3ef3bb04', '2027-03-31 07:41:28.364959+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 118, false, 12, '\x66ccee6f37bf4b', '2027-03-31 07:41:28.364959+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 100, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325e9600', '2027-03-31 07:41:28.364959+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 127, false, 31, '\x2604a004', '2027-03-31 07:41:28.478292+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 119, false, 9, '\x66dcc6ecf73ced3e73bc04', '2027-03-31 07:41:28.478292+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 119, false, 12, '\x66ccee6f37c74b', '2027-03-31 07:41:28.478292+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 101, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326e9600', '2027-03-31 07:41:28.478292+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 151, false, 31, '\x2604a604', '2027-03-31 07:41:30.783243+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 142, false, 9, '\x66dcc6ecf73ced3e231e25', '2027-03-31 07:41:30.783243+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 142, false, 12, '\x66ccee6f37e25102', '2027-03-31 07:41:30.783243+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 124, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132de9700', '2027-03-31 07:41:30.783243+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 160, false, 31, '\x2644a804', '2027-03-31 07:41:31.664733+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 151, false, 9, '\x66dcc6ecf73ced3e233025', '2027-03-31 07:41:31.664733+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 151, false, 12, '\x66ccee6f37025302', '2027-03-31 07:41:31.664733+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 133, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a104', '2027-03-31 07:41:31.664733+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 161, false, 31, '\x2684a804', '2027-03-31 07:41:31.778331+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 152, false, 9, '\x66dcc6ecf73ced3e233225', '2027-03-31 07:41:31.778331+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 152, false, 12, '\x66ccee6f37225302', '2027-03-31 07:41:31.778331+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 102, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327e9600', '2027-03-31 07:41:28.576647+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 129, false, 31, '\x2684a004', '2027-03-31 07:41:28.658245+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 121, false, 9, '\x66dcc6ecf73ced3e73bd04', '2027-03-31 07:41:28.658245+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 121, false, 12, '\x66ccee6f37d74b', '2027-03-31 07:41:28.658245+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 103, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328e9600', '2027-03-31 07:41:28.658245+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 130, false, 31, '\x26c4a004', '2027-03-31 07:41:28.794193+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 122, false, 9, '\x66dcc6ecf73ced3ef3bd04', '2027-03-31 07:41:28.794193+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 122, false, 12, '\x66ccee6f37df4b', '2027-03-31 07:41:28.794193+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 104, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329e9600', '2027-03-31 07:41:28.794193+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 131, false, 31, '\x2604a104', '2027-03-31 07:41:28.869536+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 123, false, 9, '\x66dcc6ecf73ced3e73be04', '2027-03-31 07:41:28.869536+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 123, false, 12, '\x66ccee6f37e74b', '2027-03-31 07:41:28.869536+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 105, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ae9600', '2027-03-31 07:41:28.869536+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 132, false, 31, '\x2644a104', '2027-03-31 07:41:28.96097+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 124, false, 9, '\x66dcc6ecf73ced3ef3be04', '2027-03-31 07:41:28.96097+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 124, false, 12, '\x66ccee6f37ef4b', '2027-03-31 07:41:28.96097+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 106, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132be9600', '2027-03-31 07:41:28.96097+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 133, false, 31, '\x2684a104', '2027-03-31 07:41:29.06918+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 125, false, 9, '\x66dcc6ecf73ced3e73bf04', '2027-03-31 07:41:29.06918+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 125, false, 12, '\x66ccee6f37f74b', '2027-03-31 07:41:29.06918+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 107, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ce9600', '2027-03-31 07:41:29.06918+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 134, false, 31, '\x26c4a104', '2027-03-31 07:41:29.165682+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 126, false, 9, '\x66dcc6ecf73ced3ef3bf04', '2027-03-31 07:41:29.165682+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 126, false, 12, '\x66ccee6f37ff4b', '2027-03-31 07:41:29.165682+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 108, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132de9600', '2027-03-31 07:41:29.165682+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 135, false, 31, '\x2604a204', '2027-03-31 07:41:29.259476+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 127, false, 9, '\x66dcc6ecf73ced3e230025', '2027-03-31 07:41:29.259476+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 127, false, 12, '\x66ccee6f37025002', '2027-03-31 07:41:29.259476+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 109, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ee9600', '2027-03-31 07:41:29.259476+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 136, false, 31, '\x2644a204', '2027-03-31 07:41:29.367664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 128, false, 9, '\x66dcc6ecf73ced3e230225', '2027-03-31 07:41:29.367664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 128, false, 12, '\x66ccee6f37225002', '2027-03-31 07:41:29.367664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 110, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132fe9600', '2027-03-31 07:41:29.367664+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 137, false, 31, '\x2684a204', '2027-03-31 07:41:29.479596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 129, false, 9, '\x66dcc6ecf73ced3e230425', '2027-03-31 07:41:29.479596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 129, false, 12, '\x66ccee6f37425002', '2027-03-31 07:41:29.479596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 111, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1320e9700', '2027-03-31 07:41:29.479596+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 138, false, 31, '\x26c4e229058041d22fbab0b3d3b630ba31b432b253b9b2b8bab239ba43d22fbab03353b932b837393a52b9b7b7b6ddb8bab4b1b596969918b5b09a38313338b4321c1a35b99ab9323899d33738bab437b7b94054b630b7b3bab0b332d132b7d1b9b2b837d3b9b230ba323249d81b19311933333132311a9ab1b1311819d89a1a9c9c9c9c1b1b3133991898329b31d3b4b927b832b761d230baa6b965a1bc2079ce563880d1b9b23866c500', '2027-03-31 07:41:29.539237+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 139, false, 31, '\x2604a304', '2027-03-31 07:41:29.578035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 130, false, 9, '\x66dcc6ecf73ced3e230625', '2027-03-31 07:41:29.578035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 130, false, 12, '\x66ccee6f37625002', '2027-03-31 07:41:29.578035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 112, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1321e9700', '2027-03-31 07:41:29.578035+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 140, false, 31, '\x2644a304', '2027-03-31 07:41:29.66851+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 131, false, 9, '\x66dcc6ecf73ced3e230825', '2027-03-31 07:41:29.66851+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 131, false, 12, '\x66ccee6f37825002', '2027-03-31 07:41:29.66851+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 113, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1322e9700', '2027-03-31 07:41:29.66851+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 141, false, 31, '\x2684a304', '2027-03-31 07:41:29.761207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 132, false, 9, '\x66dcc6ecf73ced3e230a25', '2027-03-31 07:41:29.761207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 132, false, 12, '\x66ccee6f37a25002', '2027-03-31 07:41:29.761207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 114, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1323e9700', '2027-03-31 07:41:29.761207+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 142, false, 31, '\x26c4a304', '2027-03-31 07:41:29.871978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 133, false, 9, '\x66dcc6ecf73ced3e230c25', '2027-03-31 07:41:29.871978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 133, false, 12, '\x66ccee6f37c25002', '2027-03-31 07:41:29.871978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 115, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1324e9700', '2027-03-31 07:41:29.871978+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 143, false, 31, '\x2604a404', '2027-03-31 07:41:29.964975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 134, false, 9, '\x66dcc6ecf73ced3e230e25', '2027-03-31 07:41:29.964975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 134, false, 12, '\x66ccee6f37e25002', '2027-03-31 07:41:29.964975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 116, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1325e9700', '2027-03-31 07:41:29.964975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 144, false, 31, '\x2644a404', '2027-03-31 07:41:30.059738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 135, false, 9, '\x66dcc6ecf73ced3e231025', '2027-03-31 07:41:30.059738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 135, false, 12, '\x66ccee6f37025102', '2027-03-31 07:41:30.059738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 117, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1326e9700', '2027-03-31 07:41:30.059738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 145, false, 31, '\x2684a404', '2027-03-31 07:41:30.192993+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 136, false, 9, '\x66dcc6ecf73ced3e231225', '2027-03-31 07:41:30.192993+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 136, false, 12, '\x66ccee6f37225102', '2027-03-31 07:41:30.192993+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 118, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1327e9700', '2027-03-31 07:41:30.192993+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 146, false, 31, '\x26c4a404', '2027-03-31 07:41:30.289884+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 137, false, 9, '\x66dcc6ecf73ced3e231425', '2027-03-31 07:41:30.289884+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 137, false, 12, '\x66ccee6f37425102', '2027-03-31 07:41:30.289884+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 119, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1328e9700', '2027-03-31 07:41:30.289884+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 147, false, 31, '\x2604a504', '2027-03-31 07:41:30.375637+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 138, false, 9, '\x66dcc6ecf73ced3e231625', '2027-03-31 07:41:30.375637+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 138, false, 12, '\x66ccee6f37625102', '2027-03-31 07:41:30.375637+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 120, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e1329e9700', '2027-03-31 07:41:30.375637+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 148, false, 31, '\x2644a504', '2027-03-31 07:41:30.476856+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 139, false, 9, '\x66dcc6ecf73ced3e231825', '2027-03-31 07:41:30.476856+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 139, false, 12, '\x66ccee6f37825102', '2027-03-31 07:41:30.476856+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 121, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ae9700', '2027-03-31 07:41:30.476856+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 149, false, 31, '\x2684a504', '2027-03-31 07:41:30.578208+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 140, false, 9, '\x66dcc6ecf73ced3e231a25', '2027-03-31 07:41:30.578208+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 140, false, 12, '\x66ccee6f37a25102', '2027-03-31 07:41:30.578208+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 122, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132be9700', '2027-03-31 07:41:30.578208+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 150, false, 31, '\x26c4a504', '2027-03-31 07:41:30.714913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 141, false, 9, '\x66dcc6ecf73ced3e231c25', '2027-03-31 07:41:30.714913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 141, false, 12, '\x66ccee6f37c25102', '2027-03-31 07:41:30.714913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 123, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ce9700', '2027-03-31 07:41:30.714913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 152, false, 31, '\x2644a604', '2027-03-31 07:41:30.915934+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 143, false, 9, '\x66dcc6ecf73ced3e232025', '2027-03-31 07:41:30.915934+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 143, false, 12, '\x66ccee6f37025202', '2027-03-31 07:41:30.915934+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 125, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132ee9700', '2027-03-31 07:41:30.915934+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 153, false, 31, '\x2684a604', '2027-03-31 07:41:30.976881+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 144, false, 9, '\x66dcc6ecf73ced3e232225', '2027-03-31 07:41:30.976881+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 144, false, 12, '\x66ccee6f37225202', '2027-03-31 07:41:30.976881+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 126, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132fe9700', '2027-03-31 07:41:30.976881+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 154, false, 31, '\x26c4a604', '2027-03-31 07:41:31.091222+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 145, false, 9, '\x66dcc6ecf73ced3e232425', '2027-03-31 07:41:31.091222+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 145, false, 12, '\x66ccee6f37425202', '2027-03-31 07:41:31.091222+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 127, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a004', '2027-03-31 07:41:31.091222+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 155, false, 31, '\x2604a704', '2027-03-31 07:41:31.199287+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 146, false, 9, '\x66dcc6ecf73ced3e232625', '2027-03-31 07:41:31.199287+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 146, false, 12, '\x66ccee6f37625202', '2027-03-31 07:41:31.199287+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 128, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a004', '2027-03-31 07:41:31.199287+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 156, false, 31, '\x2644a704', '2027-03-31 07:41:31.262493+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 147, false, 9, '\x66dcc6ecf73ced3e232825', '2027-03-31 07:41:31.262493+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 147, false, 12, '\x66ccee6f37825202', '2027-03-31 07:41:31.262493+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 129, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a004', '2027-03-31 07:41:31.262493+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 157, false, 31, '\x2684a704', '2027-03-31 07:41:31.374177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 148, false, 9, '\x66dcc6ecf73ced3e232a25', '2027-03-31 07:41:31.374177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 148, false, 12, '\x66ccee6f37a25202', '2027-03-31 07:41:31.374177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 130, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a004', '2027-03-31 07:41:31.374177+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 158, false, 31, '\x26c4a704', '2027-03-31 07:41:31.466833+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 149, false, 9, '\x66dcc6ecf73ced3e232c25', '2027-03-31 07:41:31.466833+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 149, false, 12, '\x66ccee6f37c25202', '2027-03-31 07:41:31.466833+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 131, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a104', '2027-03-31 07:41:31.466833+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 159, false, 31, '\x2604a804', '2027-03-31 07:41:31.557898+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 150, false, 9, '\x66dcc6ecf73ced3e232e25', '2027-03-31 07:41:31.557898+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 150, false, 12, '\x66ccee6f37e25202', '2027-03-31 07:41:31.557898+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 132, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a104', '2027-03-31 07:41:31.557898+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 191, false, 31, '\x2604b004', '2027-03-31 07:41:34.736929+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 181, false, 9, '\x66dcc6ecf73ced3e236c25', '2027-03-31 07:41:34.736929+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 181, false, 12, '\x66ccee6f37c25602', '2027-03-31 07:41:34.736929+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 163, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a904', '2027-03-31 07:41:34.736929+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'broken', 3, 177, true, 19, '\x00de0011a4726f6f6da662726f6b656ea3736571ccb1a5636c6f636bcca3a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce0b4a7328a76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c3a86e6578745365617403a573656174739289a47365617401a9746f6b656e48617368d94037326232666662646234346363633032653633383039343238393538653631323566613935326533343431373932643832346661346264323038643561373333a76163636f756e7482a26964a3616461a464617461a874686520636c7562a770726f66696c6582a46e616d65a3416461a5636f6c6f72a723653835303361a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e6365c0a96c617374496e70757400a9696e7075744861736800a763757272656e7481a468617368d9403163356432636436333938353032356130303763383235663830666433626266336363313964616365613262393864366236396632633039666538393437323989a47365617402a9746f6b656e48617368d94035353839393937366266323130653663396664623565376231613931363164643963613663343336666537343164303132343965333063306464353762383636a76163636f756e7482a26964a2626fa464617461a874686520636c7562a770726f66696c6582a46e616d65a2426fa5636f6c6f72a723336639626463a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e6365c0a96c617374496e70757400a9696e7075744861736800a763757272656e7481a468617368d94039343739616532363831326131653232383264366461623161396430656434623331663164633936613436656262656165316630323863643633353963373132a56d617463688ba57374616765a7706c6179696e67a5726f756e6401a572656164799101a662616c6c6f7401a5766f7465739101a7706c6179657273920102a5756e74696cc0a76177616974656490ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b6570749184a673656e646572d94035333933336138393133646337373233313338373332633131623934336462353933353033316637323036386334343533333831663763616636343837386264a66e756d62657201a37365714aa87265667573616c7390ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73cb427941f299afb000a9656c61707365644d73cd3faca6757365644d73cd3facaa646561646c696e654d73c0a46177617990a467616d6583a56d6f76657393b5313a20697320616461206f662074686520636c7562b4323a20697320626f206f662074686520636c7562ab323a2073617920666f7572a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9203661356537323236653634316338663831646230323330653263356332616235a66576656e747384a5666972737401a46c61737401ad666f72676f7474656e5570546f00a5706167657381a13081a13183a37365714aa47469636b41a56576656e74a4666f7572a3776879a572756c6573', '2026-12-31 07:41:34.736929+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 224, false, 31, '\x2644b804', '2027-03-31 07:41:37.97446+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 214, false, 12, '\x66ccee6f37e25a02', '2027-03-31 07:41:37.97446+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 196, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244b104', '2027-03-31 07:41:37.97446+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 29, false, 50, '\x66d0d8617a997909', '2027-03-31 07:41:37.97446+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 225, false, 31, '\x2684b804', '2027-03-31 07:41:38.062982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 215, false, 12, '\x66ccee6f37025b02', '2027-03-31 07:41:38.062982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 197, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284b104', '2027-03-31 07:41:38.062982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 30, false, 50, '\x66d0d8617a997d09', '2027-03-31 07:41:38.062982+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 226, false, 31, '\x26c4b804', '2027-03-31 07:41:38.162175+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 216, false, 12, '\x66ccee6f37225b02', '2027-03-31 07:41:38.162175+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 198, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4b104', '2027-03-31 07:41:38.162175+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 31, false, 50, '\x66d0d8617a998212', '2027-03-31 07:41:38.162175+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 227, false, 31, '\x2604b904', '2027-03-31 07:41:38.276971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 217, false, 12, '\x66ccee6f37425b02', '2027-03-31 07:41:38.276971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 199, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204b204', '2027-03-31 07:41:38.276971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 32, false, 50, '\x66d0d8617a998612', '2027-03-31 07:41:38.276971+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 228, false, 31, '\x2644b904', '2027-03-31 07:41:38.362556+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 218, false, 12, '\x66ccee6f37625b02', '2027-03-31 07:41:38.362556+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 200, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244b204', '2027-03-31 07:41:38.362556+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 33, false, 50, '\x66d0d8617a998a12', '2027-03-31 07:41:38.362556+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 229, false, 31, '\x2684b904', '2027-03-31 07:41:38.454911+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 219, false, 12, '\x66ccee6f37825b02', '2027-03-31 07:41:38.454911+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 201, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284b204', '2027-03-31 07:41:38.454911+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 34, false, 50, '\x66d0d8617a998e12', '2027-03-31 07:41:38.454911+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 230, false, 31, '\x26c4b904', '2027-03-31 07:41:38.568876+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 220, false, 12, '\x66ccee6f37a25b02', '2027-03-31 07:41:38.568876+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 202, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4b204', '2027-03-31 07:41:38.568876+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 35, false, 50, '\x66d0d8617a999212', '2027-03-31 07:41:38.568876+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 134, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a104', '2027-03-31 07:41:31.778331+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 162, false, 31, '\x26c4a804', '2027-03-31 07:41:31.86821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 153, false, 9, '\x66dcc6ecf73ced3e233425', '2027-03-31 07:41:31.86821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 153, false, 12, '\x66ccee6f37425302', '2027-03-31 07:41:31.86821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 135, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a204', '2027-03-31 07:41:31.86821+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 163, false, 31, '\x2604a904', '2027-03-31 07:41:31.9719+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 154, false, 9, '\x66dcc6ecf73ced3e233625', '2027-03-31 07:41:31.9719+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 154, false, 12, '\x66ccee6f37625302', '2027-03-31 07:41:31.9719+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 136, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a204', '2027-03-31 07:41:31.9719+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 164, false, 31, '\x2644a904', '2027-03-31 07:41:32.068263+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 155, false, 9, '\x66dcc6ecf73ced3e233825', '2027-03-31 07:41:32.068263+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 155, false, 12, '\x66ccee6f37825302', '2027-03-31 07:41:32.068263+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 137, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a204', '2027-03-31 07:41:32.068263+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 165, false, 31, '\x2684a904', '2027-03-31 07:41:32.188352+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 156, false, 9, '\x66dcc6ecf73ced3e233a25', '2027-03-31 07:41:32.188352+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 156, false, 12, '\x66ccee6f37a25302', '2027-03-31 07:41:32.188352+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 138, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a204', '2027-03-31 07:41:32.188352+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 166, false, 31, '\x26c4a904', '2027-03-31 07:41:32.275754+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 157, false, 9, '\x66dcc6ecf73ced3e233c25', '2027-03-31 07:41:32.275754+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 157, false, 12, '\x66ccee6f37c25302', '2027-03-31 07:41:32.275754+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 139, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a304', '2027-03-31 07:41:32.275754+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 167, false, 31, '\x2604aa04', '2027-03-31 07:41:32.374166+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 158, false, 9, '\x66dcc6ecf73ced3e233e25', '2027-03-31 07:41:32.374166+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 158, false, 12, '\x66ccee6f37e25302', '2027-03-31 07:41:32.374166+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 140, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a304', '2027-03-31 07:41:32.374166+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 168, false, 31, '\x2644aa04', '2027-03-31 07:41:32.470039+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 159, false, 9, '\x66dcc6ecf73ced3e234025', '2027-03-31 07:41:32.470039+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 159, false, 12, '\x66ccee6f37025402', '2027-03-31 07:41:32.470039+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 141, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a304', '2027-03-31 07:41:32.470039+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 169, false, 31, '\x2684aa04', '2027-03-31 07:41:32.563149+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 160, false, 9, '\x66dcc6ecf73ced3e234225', '2027-03-31 07:41:32.563149+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 160, false, 12, '\x66ccee6f37225402', '2027-03-31 07:41:32.563149+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 142, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a304', '2027-03-31 07:41:32.563149+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 170, false, 31, '\x26c4aa04', '2027-03-31 07:41:32.675868+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 161, false, 9, '\x66dcc6ecf73ced3e234425', '2027-03-31 07:41:32.675868+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 161, false, 12, '\x66ccee6f37425402', '2027-03-31 07:41:32.675868+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 143, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a404', '2027-03-31 07:41:32.675868+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 171, false, 31, '\x2604ab04', '2027-03-31 07:41:32.761705+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 162, false, 9, '\x66dcc6ecf73ced3e234625', '2027-03-31 07:41:32.761705+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 162, false, 12, '\x66ccee6f37625402', '2027-03-31 07:41:32.761705+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 144, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a404', '2027-03-31 07:41:32.761705+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 172, false, 31, '\x2644ab04', '2027-03-31 07:41:32.877121+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 163, false, 9, '\x66dcc6ecf73ced3e234825', '2027-03-31 07:41:32.877121+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 163, false, 12, '\x66ccee6f37825402', '2027-03-31 07:41:32.877121+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 145, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a404', '2027-03-31 07:41:32.877121+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 173, false, 31, '\x2684ab04', '2027-03-31 07:41:32.966842+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 164, false, 9, '\x66dcc6ecf73ced3e234a25', '2027-03-31 07:41:32.966842+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 164, false, 12, '\x66ccee6f37a25402', '2027-03-31 07:41:32.966842+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 146, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a404', '2027-03-31 07:41:32.966842+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 174, false, 31, '\x26c4ab04', '2027-03-31 07:41:33.079756+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 165, false, 9, '\x66dcc6ecf73ced3e234c25', '2027-03-31 07:41:33.079756+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 165, false, 12, '\x66ccee6f37c25402', '2027-03-31 07:41:33.079756+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 147, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a504', '2027-03-31 07:41:33.079756+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 175, false, 31, '\x2604ac04', '2027-03-31 07:41:33.161738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 166, false, 9, '\x66dcc6ecf73ced3e234e25', '2027-03-31 07:41:33.161738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 166, false, 12, '\x66ccee6f37e25402', '2027-03-31 07:41:33.161738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 148, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a504', '2027-03-31 07:41:33.161738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 176, false, 31, '\x2644ac04', '2027-03-31 07:41:33.276967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 167, false, 9, '\x66dcc6ecf73ced3e235025', '2027-03-31 07:41:33.276967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 167, false, 12, '\x66ccee6f37025502', '2027-03-31 07:41:33.276967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'due', 3, 165, false, 46, '\x66ccc8f532c25402', '2027-03-31 07:41:33.276967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'code--twc-4eb', 3, 167, false, 11, '\xe634808ddfe472ab45bf8f5bb4b218812a01', '2027-03-31 07:41:33.276967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 149, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a504', '2027-03-31 07:41:33.276967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 177, false, 31, '\x2684ac04', '2027-03-31 07:41:33.364985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 168, false, 9, '\x66dcc6ecf73ced3e235225', '2027-03-31 07:41:33.364985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 168, false, 12, '\x66ccee6f37225502', '2027-03-31 07:41:33.364985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 154, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a604', '2027-03-31 07:41:33.766027+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 182, false, 31, '\x26c4ad04', '2027-03-31 07:41:33.870699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 173, false, 9, '\x66dcc6ecf73ced3e235c25', '2027-03-31 07:41:33.870699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 173, false, 12, '\x66ccee6f37c25502', '2027-03-31 07:41:33.870699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 155, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a704', '2027-03-31 07:41:33.870699+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 183, false, 31, '\x2604ae04', '2027-03-31 07:41:33.962666+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 174, false, 9, '\x66dcc6ecf73ced3e235e25', '2027-03-31 07:41:33.962666+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 174, false, 12, '\x66ccee6f37e25502', '2027-03-31 07:41:33.962666+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 156, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a704', '2027-03-31 07:41:33.962666+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 2, false, 50, '\x66d0d8617a591f8f004024fda20b3b339d2b0ba32b23239d2b0ba30b48a57b5b2b73430a9b43cb06ba9111933133132313a3a1191b1b839129b399c181c9a191c1c9a9c129b38991a9310bcba991299ba1a189b9c99121c391a1310ba311239381c121ab09bb99993985937b334b632b1324750b6b2b1b0d220b2b1d7b637b933b1d29c3a981990923757b232bcb26318bb1c9919191a169b98931cb69c1298b216b098319ab69211b1bb3a9a9b9311b83b9313b1dab93932b73a30b24450b9b43cb06322b2b9b31cbc1292ba31133bb21331b2bb3a111ab811933a3c999b921bb099b0913c399a9313313c3c1b1c9098ba931b3c9213323bb91b199c11113232b0b2b3b0d1b1b7bab73a313144d231b0d230b23250ba30b43a5432b031963ab131b9d2b8b1308', '2027-03-31 07:41:35.641738+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 201, false, 31, '\x2684b204', '2027-03-31 07:41:35.734053+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 191, false, 12, '\x66ccee6f37025802', '2027-03-31 07:41:35.734053+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 173, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284ab04', '2027-03-31 07:41:35.734053+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 4, false, 50, '\x66d0d8617ad9c801018041d22fbab0b352bab4b63232d230baa6b965a1bc2079cf133880d1b9b2b80109', '2027-03-31 07:41:35.734053+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 202, false, 31, '\x26c4b204', '2027-03-31 07:41:35.777387+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 192, false, 12, '\x66ccee6f37225802', '2027-03-31 07:41:35.777387+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 174, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4ab04', '2027-03-31 07:41:35.777387+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 6, false, 50, '\x66d0d8617ad98a8c0a0014927ed1859d95868dd1959191ce9585d1058c868dd195ca958591e5998a85b1b1bdd1018cce95c51904', '2027-03-31 07:41:35.777387+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 203, false, 31, '\x2604b304', '2027-03-31 07:41:35.870402+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 193, false, 12, '\x66ccee6f37425802', '2027-03-31 07:41:35.870402+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 175, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204ac04', '2027-03-31 07:41:35.870402+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 7, false, 50, '\x66d0d8617a99a004', '2027-03-31 07:41:35.870402+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 204, false, 31, '\x2644b304', '2027-03-31 07:41:35.95946+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 194, false, 12, '\x66ccee6f37625802', '2027-03-31 07:41:35.95946+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 176, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244ac04', '2027-03-31 07:41:35.95946+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 8, false, 50, '\x66d0d8617a99a404', '2027-03-31 07:41:35.95946+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 9, false, 50, '\x66d0d8617a99e849018042d22fbab0b3d2b031ba3232d2b9b230ba80d1b0313a52bb37ba3253b13036b637ba80d1b9b2b88400', '2027-03-31 07:41:35.996957+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'due', 3, 165, true, 46, '\x008fa4726f6f6da3647565a3736571cca5a5636c6f636bcc9aa5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce165177c7a76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617403a573656174739289a47365617401a9746f6b656e48617368d94037326232666662646234346363633032653633383039343238393538653631323566613935326533343431373932643832346661346264323038643561373333a76163636f756e7482a26964a3616461a464617461a874686520636c7562a770726f66696c6582a46e616d65a3416461a5636f6c6f72a723653835303361a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e63654fa96c617374496e70757400a9696e7075744861736800a763757272656e7481a468617368d9406633623865613631323866363362646238623036613138313030623065393361613861363939643739623764313434393664363762323762383836666432313189a47365617402a9746f6b656e48617368d94035353839393937366266323130653663396664623565376231613931363164643963613663343336666537343164303132343965333063306464353762383636a763757272656e7481a468617368d94061653062666663303963366530323563323763383965396561376363353765663030613664373065316430303566366335643734306234303135376663626565a76163636f756e7482a26964a2626fa464617461a874686520636c7562a770726f66696c6582a46e616d65a2426fa5636f6c6f72a723336639626463a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e63654ea96c617374496e70757400a9696e7075744861736800a56d617463688ba57374616765a7706c6179696e67a5726f756e6401a572656164799101a662616c6c6f7401a5766f7465739101a7706c6179657273920102a5756e74696cc0a761776169746564920102ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b6570749184a673656e646572d94033393562366139623232623038343131373137653331616433323632643039356566633538613662633565633734336330656336383934303462316364663763a66e756d62657201a37365714aa87265667573616c7390ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73cb427941f299b6c000a9656c61707365644d73cd3c28a6757365644d73cd1edcaa646561646c696e654d73ce05267564a461776179929201cd1edc9202cd1e78a467616d6583a56d6f76657393b5313a20697320616461206f662074686520636c7562b4323a20697320626f206f662074686520636c7562a9323a20776169742031a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9206638323434356263373663663562636633373565356635643835623637393161', '2027-03-31 07:41:33.364985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'code--twc-4eb', 3, 167, true, 11, '\x00de0010a4726f6f6dad636f64652d2d7477632d346562a3736571cca7a5636c6f636bcc9aa5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce7d00f454a76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617403a573656174739289a47365617401a9746f6b656e48617368d94037326232666662646234346363633032653633383039343238393538653631323566613935326533343431373932643832346661346264323038643561373333a76163636f756e7482a26964a3616461a464617461a874686520636c7562a770726f66696c6582a46e616d65a3416461a5636f6c6f72a723653835303361a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e63654da96c617374496e70757400a9696e7075744861736800a763757272656e7481a468617368d9403165353036363031386638663734383731303730366330323466346433346665623237396530316533643166343261666133363763383336313635326330396489a47365617402a9746f6b656e48617368d94035353839393937366266323130653663396664623565376231613931363164643963613663343336666537343164303132343965333063306464353762383636a76163636f756e7482a26964a2626fa464617461a874686520636c7562a770726f66696c6582a46e616d65a2426fa5636f6c6f72a723336639626463a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e63654ea96c617374496e70757400a9696e7075744861736800a763757272656e7481a468617368d94031643962396438653062313932333939656536376530353161626632393133656363626536303861353362363939303262666132313636323231386163303337a56d617463688ba57374616765a7706c6179696e67a5726f756e6401a572656164799101a662616c6c6f7401a5766f7465739101a7706c6179657273920102a5756e74696cc0a761776169746564920102ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b6570749184a673656e646572d94031633963383330346534383665613630393538393733363830363235346433323761633735353138313834393733643165336437623735316463303136656232a66e756d62657201a37365714da87265667573616c7390ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73cb427941f299d6b000a9656c61707365644d73cd3c28a6757365644d73cd1e78aa646561646c696e654d73c0a461776179929201cd1e149202cd1e78a467616d6583a56d6f76657393b5313a20697320616461206f662074686520636c7562b4323a20697320626f206f662074686520636c7562ac323a20736179207468726565a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9203539383061366234306235356232386262326435336263396639343666653732a66576656e747384a5666972737401a46c61737401ad666f72676f7474656e5570546f00a5706167657381a13081a13183a37365714da47469636b42a56576656e74a57468726565', '2027-03-31 07:41:33.364985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 150, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a504', '2027-03-31 07:41:33.364985+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 178, false, 31, '\x26c4ac04', '2027-03-31 07:41:33.465244+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 169, false, 9, '\x66dcc6ecf73ced3e235425', '2027-03-31 07:41:33.465244+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 169, false, 12, '\x66ccee6f37425502', '2027-03-31 07:41:33.465244+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 151, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a604', '2027-03-31 07:41:33.465244+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 179, false, 31, '\x2604ad04', '2027-03-31 07:41:33.576073+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 170, false, 9, '\x66dcc6ecf73ced3e235625', '2027-03-31 07:41:33.576073+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 170, false, 12, '\x66ccee6f37625502', '2027-03-31 07:41:33.576073+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'asleep', 3, 168, false, 48, '\x66d8c27376b90c47a44a', '2027-03-31 07:41:33.576073+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 152, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a604', '2027-03-31 07:41:33.576073+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 180, false, 31, '\x2644ad04', '2027-03-31 07:41:33.660975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 171, false, 9, '\x66dcc6ecf73ced3e235825', '2027-03-31 07:41:33.660975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 171, false, 12, '\x66ccee6f37825502', '2027-03-31 07:41:33.660975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'asleep', 3, 168, true, 48, '\x00de0010a4726f6f6da661736c656570a3736571cca8a5636c6f636bcc9ca5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564ce7f0369e0a76f7074696f6e7381a86c616e6775616765a26669a5656e646564c2a86e6578745365617403a573656174739289a47365617401a9746f6b656e48617368d94037326232666662646234346363633032653633383039343238393538653631323566613935326533343431373932643832346661346264323038643561373333a76163636f756e7482a26964a3616461a464617461a874686520636c7562a770726f66696c6582a46e616d65a3416461a5636f6c6f72a723653835303361a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e63654fa96c617374496e70757400a9696e7075744861736800a763757272656e7481a468617368d9406432386538333130653932613933353566373737306332663762663038653234633533666334326434383834663132343663316634306364626139333462306389a47365617402a9746f6b656e48617368d94035353839393937366266323130653663396664623565376231613931363164643963613663343336666537343164303132343965333063306464353762383636a763757272656e7481a468617368d94035396438653165663261363064366336303139343261656439653231613466646666386461663266616531343938346437343464663262343731663432383366a76163636f756e7482a26964a2626fa464617461a874686520636c7562a770726f66696c6582a46e616d65a2426fa5636f6c6f72a723336639626463a46e6f6465d92466313639323232342d373166392d386531642d613063352d646363363535376663303766a96177617953696e63654ea96c617374496e70757400a9696e7075744861736800a56d617463688ba57374616765a7706c6179696e67a5726f756e6401a572656164799101a662616c6c6f7401a5766f7465739101a7706c6179657273920102a5756e74696cc0a761776169746564920102ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b6570749184a673656e646572d94035383238663034363865313563663330633266323632303837636439323763663737306264333765383563353632306366346334623437653734623232653835a66e756d62657202a37365714da87265667573616c7390ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73cb427941f299bd7000a9656c61707365644d73cd3cf0a6757365644d73cd1edcaa646561646c696e654d73ce9a7ee22ca461776179929201cd1edc9202cd1e78a467616d6583a56d6f76657394b5313a20697320616461206f662074686520636c7562b4323a20697320626f206f662074686520636c7562ab323a207361792066697665aa323a2077616974203330a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9203436666438333666366434313639303439333132643235616334346233396161a66576656e747384a5666972737401a46c61737401ad666f72676f7474656e5570546f00a5706167657381a13081a13183a37365714aa47469636b41a56576656e74a466697665', '2027-03-31 07:41:33.660975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 153, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a604', '2027-03-31 07:41:33.660975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 181, false, 31, '\x2684ad04', '2027-03-31 07:41:33.766027+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 172, false, 9, '\x66dcc6ecf73ced3e235a25', '2027-03-31 07:41:33.766027+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 172, false, 12, '\x66ccee6f37a25502', '2027-03-31 07:41:33.766027+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 184, false, 31, '\x2644ae04', '2027-03-31 07:41:34.075023+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 175, false, 9, '\x66dcc6ecf73ced3e236025', '2027-03-31 07:41:34.075023+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 175, false, 12, '\x66ccee6f37025602', '2027-03-31 07:41:34.075023+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 157, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a704', '2027-03-31 07:41:34.075023+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 185, false, 31, '\x2684ae04', '2027-03-31 07:41:34.188575+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 176, false, 9, '\x66dcc6ecf73ced3e236225', '2027-03-31 07:41:34.188575+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 176, false, 12, '\x66ccee6f37225602', '2027-03-31 07:41:34.188575+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 158, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a704', '2027-03-31 07:41:34.188575+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 186, false, 31, '\x26c4ae04', '2027-03-31 07:41:34.314439+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 177, false, 9, '\x66dcc6ecf73ced3e236425', '2027-03-31 07:41:34.314439+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 177, false, 12, '\x66ccee6f37425602', '2027-03-31 07:41:34.314439+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 159, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204a804', '2027-03-31 07:41:34.314439+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 187, false, 31, '\x2604af04', '2027-03-31 07:41:34.37167+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 178, false, 9, '\x66dcc6ecf73ced3e236625', '2027-03-31 07:41:34.37167+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 178, false, 12, '\x66ccee6f37625602', '2027-03-31 07:41:34.37167+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 160, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a804', '2027-03-31 07:41:34.37167+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 188, false, 31, '\x2644af04', '2027-03-31 07:41:34.472975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 179, false, 9, '\x66dcc6ecf73ced3e236825', '2027-03-31 07:41:34.472975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 179, false, 12, '\x66ccee6f37825602', '2027-03-31 07:41:34.472975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 161, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a804', '2027-03-31 07:41:34.472975+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 190, false, 31, '\x26844f644c016090f48b2eececb42d8c6e0cad8cec54ae2caeae6c8eee90f48b2eeccc54ae0cee4d8e8e54eeedad6d37ae2e6d6cada56526462dac264ecc0c0ead0c87464dae66ae0c4ee6f40d8e2eedcd6d2e10952dccedac2eecac4cb4cc6d74ae2c8e19d474ae2c8cae8c4c12f646464cc6cc4c8c4c8c86666c6c0c4606b6a606272727e7c646cc4c2606a6cc66cc346dee09aecc6d98348cae696e59282f48bef31c026074ae2c8ed937', '2027-03-31 07:41:34.583021+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 180, false, 9, '\x66dcc6ecf73ced3e236a25', '2027-03-31 07:41:34.583021+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 180, false, 12, '\x66ccee6f37a25602', '2027-03-31 07:41:34.583021+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 162, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a804', '2027-03-31 07:41:34.583021+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 192, false, 31, '\x2644b004', '2027-03-31 07:41:34.810891+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 182, false, 9, '\x66dcc6ecf73ced3e236e25', '2027-03-31 07:41:34.810891+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 182, false, 12, '\x66ccee6f37e25602', '2027-03-31 07:41:34.810891+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 164, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244a904', '2027-03-31 07:41:34.810891+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 193, false, 31, '\x2684b004', '2027-03-31 07:41:34.899291+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 183, false, 9, '\x66dcc6ecf73ced3e237025', '2027-03-31 07:41:34.899291+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 183, false, 12, '\x66ccee6f37025702', '2027-03-31 07:41:34.899291+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 165, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284a904', '2027-03-31 07:41:34.899291+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 194, false, 31, '\x26c4b004', '2027-03-31 07:41:35.000258+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 184, false, 9, '\x66dcc6ecf73ced3e237225', '2027-03-31 07:41:35.000258+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 184, false, 12, '\x66ccee6f37225702', '2027-03-31 07:41:35.000258+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 166, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4a904', '2027-03-31 07:41:35.000258+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 195, false, 31, '\x2604b104', '2027-03-31 07:41:35.072967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 185, false, 9, '\x66dcc6ecf73ced3e237425', '2027-03-31 07:41:35.072967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 185, false, 12, '\x66ccee6f37425702', '2027-03-31 07:41:35.072967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 167, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204aa04', '2027-03-31 07:41:35.072967+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 186, false, 9, '\x66dcc6ecf73ced3e23760f200014927ed1859d9d868dd1a5bdb9cd898ae5099c868dd1a5bdb9cd4596d2a1c9bddd958a85d18da1099ace95b99195c96503c5d084d5c0e4d488e1c8d4dc94d5d08cc188cdd4dc9895cdc4988dd19091c1d488e5e4d490c5cc98d1d8e0949199c9d8d4d4c4e0d0dccc98c1e0d498e1d0c4e498bad5b58995c9098cce95c531eb06', '2027-03-31 07:41:35.161126+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 196, false, 31, '\x2644b104', '2027-03-31 07:41:35.206024+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 186, false, 12, '\x66ccee6f37625702', '2027-03-31 07:41:35.206024+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 168, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244aa04', '2027-03-31 07:41:35.206024+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 197, false, 31, '\x2684b104', '2027-03-31 07:41:35.291048+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 187, false, 12, '\x66ccee6f37825702', '2027-03-31 07:41:35.291048+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 169, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284aa04', '2027-03-31 07:41:35.291048+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 198, false, 31, '\x26c4b104', '2027-03-31 07:41:35.373154+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 188, false, 12, '\x66ccee6f37a25702', '2027-03-31 07:41:35.373154+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 170, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4aa04', '2027-03-31 07:41:35.373154+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 199, false, 31, '\x2604b204', '2027-03-31 07:41:35.490181+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 189, false, 12, '\x66ccee6f37c25702', '2027-03-31 07:41:35.490181+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 171, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204ab04', '2027-03-31 07:41:35.490181+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 200, false, 31, '\x2644b204', '2027-03-31 07:41:35.604092+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 190, false, 12, '\x66ccee6f37e25702', '2027-03-31 07:41:35.604092+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 172, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244ab04', '2027-03-31 07:41:35.604092+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 1, true, 50, '\x008fa4726f6f6da46c617465a373657101a5636c6f636b00a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92434336130653361342d376332622d353264392d346234342d386366356637666436646332a373657101a5636c6f636b00a473656564cea8942b61a76f7074696f6e7381a86c616e6775616765a2656ea5656e646564c2a86e6578745365617401a5736561747390a56d617463688ba57374616765a56c6f626279a5726f756e6400a5726561647990a662616c6c6f7400a5766f74657390a7706c617965727390a5756e74696cc0a76177616974656490ab737562737469747574656490a6616273656e7490a468656c6490a8726563656970747382a46b65707490ad666f72676f7474656e5570546f01a474696d6585a86f726967696e4d73c0a9656c61707365644d7300a6757365644d7300aa646561646c696e654d73c0a46177617990a467616d6583a56d6f76657390a5636f756e7400a677696e6e6572c0a66f7574626f7884a5636f756e7400a770656e64696e6790a76c65617665727390a473616c74d9203264656332326434336238393439633332616231653263353339303561653961', '2027-03-31 07:41:35.604092+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 205, false, 31, '\x2684b304', '2027-03-31 07:41:36.061949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 195, false, 12, '\x66ccee6f37825802', '2027-03-31 07:41:36.061949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 177, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284ac04', '2027-03-31 07:41:36.061949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 10, false, 50, '\x66d0d8617a99ac04', '2027-03-31 07:41:36.061949+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 206, false, 31, '\x26c4b304', '2027-03-31 07:41:36.174723+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 196, false, 12, '\x66ccee6f37a25802', '2027-03-31 07:41:36.174723+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 178, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4ac04', '2027-03-31 07:41:36.174723+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 11, false, 50, '\x66d0d8617a99b004', '2027-03-31 07:41:36.174723+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 207, false, 31, '\x2604b404', '2027-03-31 07:41:36.280089+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 197, false, 12, '\x66ccee6f37c25802', '2027-03-31 07:41:36.280089+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 179, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204ad04', '2027-03-31 07:41:36.280089+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 12, false, 50, '\x66d0d8617a99b404', '2027-03-31 07:41:36.280089+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 208, false, 31, '\x2644b404', '2027-03-31 07:41:36.366293+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 198, false, 12, '\x66ccee6f37e25802', '2027-03-31 07:41:36.366293+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 180, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244ad04', '2027-03-31 07:41:36.366293+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 13, false, 50, '\x66d0d8617a99b804', '2027-03-31 07:41:36.366293+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 209, false, 31, '\x2684b404', '2027-03-31 07:41:36.480848+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 199, false, 12, '\x66ccee6f37025902', '2027-03-31 07:41:36.480848+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 181, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284ad04', '2027-03-31 07:41:36.480848+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 14, false, 50, '\x66d0d8617a99bc04', '2027-03-31 07:41:36.480848+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 210, false, 31, '\x26c4b404', '2027-03-31 07:41:36.569858+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 200, false, 12, '\x66ccee6f37225902', '2027-03-31 07:41:36.569858+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 182, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4ad04', '2027-03-31 07:41:36.569858+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 15, false, 50, '\x66d0d8617a994109', '2027-03-31 07:41:36.569858+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 211, false, 31, '\x2604b504', '2027-03-31 07:41:36.661559+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 201, false, 12, '\x66ccee6f37425902', '2027-03-31 07:41:36.661559+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 183, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204ae04', '2027-03-31 07:41:36.661559+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 16, false, 50, '\x66d0d8617a994509', '2027-03-31 07:41:36.661559+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 212, false, 31, '\x2644b504', '2027-03-31 07:41:36.780606+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 202, false, 12, '\x66ccee6f37625902', '2027-03-31 07:41:36.780606+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 184, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244ae04', '2027-03-31 07:41:36.780606+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 17, false, 50, '\x66d0d8617a994909', '2027-03-31 07:41:36.780606+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 213, false, 31, '\x2684b504', '2027-03-31 07:41:36.867526+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 203, false, 12, '\x66ccee6f37825902', '2027-03-31 07:41:36.867526+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 185, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284ae04', '2027-03-31 07:41:36.867526+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 18, false, 50, '\x66d0d8617a994d09', '2027-03-31 07:41:36.867526+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 214, false, 31, '\x26c4b504', '2027-03-31 07:41:36.976372+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 204, false, 12, '\x66ccee6f37a25902', '2027-03-31 07:41:36.976372+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 186, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4ae04', '2027-03-31 07:41:36.976372+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 19, false, 50, '\x66d0d8617a995109', '2027-03-31 07:41:36.976372+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 215, false, 31, '\x2604b604', '2027-03-31 07:41:37.058913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 205, false, 12, '\x66ccee6f37c25902', '2027-03-31 07:41:37.058913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 187, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204af04', '2027-03-31 07:41:37.058913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 20, false, 50, '\x66d0d8617a995509', '2027-03-31 07:41:37.058913+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 216, false, 31, '\x2644b604', '2027-03-31 07:41:37.178014+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 206, false, 12, '\x66ccee6f37e25902', '2027-03-31 07:41:37.178014+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 188, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244af04', '2027-03-31 07:41:37.178014+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 21, false, 50, '\x66d0d8617a995909', '2027-03-31 07:41:37.178014+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 217, false, 31, '\x2684b604', '2027-03-31 07:41:37.27433+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 207, false, 12, '\x66ccee6f37025a02', '2027-03-31 07:41:37.27433+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 189, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284af04', '2027-03-31 07:41:37.27433+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 22, false, 50, '\x66d0d8617a995d09', '2027-03-31 07:41:37.27433+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 218, false, 31, '\x26c4b604', '2027-03-31 07:41:37.368579+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 208, false, 12, '\x66ccee6f37225a02', '2027-03-31 07:41:37.368579+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 190, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4af04', '2027-03-31 07:41:37.368579+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 23, false, 50, '\x66d0d8617a996109', '2027-03-31 07:41:37.368579+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 219, false, 31, '\x2604b704', '2027-03-31 07:41:37.482489+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 209, false, 12, '\x66ccee6f37425a02', '2027-03-31 07:41:37.482489+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 191, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204b004', '2027-03-31 07:41:37.482489+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 24, false, 50, '\x66d0d8617a996509', '2027-03-31 07:41:37.482489+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 220, false, 31, '\x2644b704', '2027-03-31 07:41:37.567029+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 210, false, 12, '\x66ccee6f37625a02', '2027-03-31 07:41:37.567029+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 192, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244b004', '2027-03-31 07:41:37.567029+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 25, false, 50, '\x66d0d8617a996909', '2027-03-31 07:41:37.567029+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 221, false, 31, '\x2684b704', '2027-03-31 07:41:37.676329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 211, false, 12, '\x66ccee6f37825a02', '2027-03-31 07:41:37.676329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 193, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284b004', '2027-03-31 07:41:37.676329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 26, false, 50, '\x66d0d8617a996d09', '2027-03-31 07:41:37.676329+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 222, false, 31, '\x26c4b704', '2027-03-31 07:41:37.773628+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 212, false, 12, '\x66ccee6f37a25a02', '2027-03-31 07:41:37.773628+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 194, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4b004', '2027-03-31 07:41:37.773628+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 27, false, 50, '\x66d0d8617a997109', '2027-03-31 07:41:37.773628+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 223, false, 31, '\x2604b804', '2027-03-31 07:41:37.86286+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 213, false, 12, '\x66ccee6f37c25a02', '2027-03-31 07:41:37.86286+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 195, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204b104', '2027-03-31 07:41:37.86286+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 28, false, 50, '\x66d0d8617a997509', '2027-03-31 07:41:37.86286+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 231, false, 31, '\x2604ba04', '2027-03-31 07:41:38.661057+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 221, false, 12, '\x66ccee6f37c25b02', '2027-03-31 07:41:38.661057+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 203, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204b304', '2027-03-31 07:41:38.661057+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 36, false, 50, '\x66d0d8617a999612', '2027-03-31 07:41:38.661057+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 232, false, 31, '\x2644ba04', '2027-03-31 07:41:38.773044+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 222, false, 12, '\x66ccee6f37e25b02', '2027-03-31 07:41:38.773044+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 204, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244b304', '2027-03-31 07:41:38.773044+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 37, false, 50, '\x66d0d8617a999a12', '2027-03-31 07:41:38.773044+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 233, false, 31, '\x2684ba04', '2027-03-31 07:41:38.87256+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 223, false, 12, '\x66ccee6f37025c02', '2027-03-31 07:41:38.87256+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 205, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284b304', '2027-03-31 07:41:38.87256+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 38, false, 50, '\x66d0d8617a999e12', '2027-03-31 07:41:38.87256+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 234, false, 31, '\x26c4ba04', '2027-03-31 07:41:38.957539+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 224, false, 12, '\x66ccee6f37225c02', '2027-03-31 07:41:38.957539+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 206, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4b304', '2027-03-31 07:41:38.957539+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 39, false, 50, '\x66d0d8617a99a212', '2027-03-31 07:41:38.957539+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 235, false, 31, '\x2604bb04', '2027-03-31 07:41:39.069882+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 225, false, 12, '\x66ccee6f37425c02', '2027-03-31 07:41:39.069882+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 207, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13204b404', '2027-03-31 07:41:39.069882+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 40, false, 50, '\x66d0d8617a99a612', '2027-03-31 07:41:39.069882+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 41, false, 50, '\x66d0d8617a99aa8723001049bfe8c2ce4ce7cac2e8cac848e7cac2e80452e9ded6cadc90c2e6d0b2816a6a707272726e6cc4cc646260ca6cc672ccc8c46aca6ec462c272626c62c8c872c6c26cc668666cccca6e6862c86062646872ca6660c660c8c86a6ec4706c6c4ee1e4deccd2d8ca0449ddc2daca4485de4ac7ded8dee44e4766cc72c4c8c648dddec8cab249cc626c72646464685a6e62cc725a70ca62c85ac260c66a5ac8c6c66c6a6a6eccc6606ecc4ec7eae4e4cadce80249d1c2e6d0b281606a6862cc6864c4686a6a7062687064c86ac270c26c68cac26ac2c266646cc66cc66466cccac660ccc262607272727268c864c66068687068c4c46cc4c2cccc4ec3c6c6deeadce80445d3c844c5de48c9c2e8c250e9d0ca40c6d8eac446e7cae25202', '2027-03-31 07:41:39.153759+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 236, false, 31, '\x2644bb04', '2027-03-31 07:41:39.193091+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 226, false, 12, '\x66ccee6f37625c02', '2027-03-31 07:41:39.193091+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 208, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13244b404', '2027-03-31 07:41:39.193091+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 42, false, 50, '\x66d0d8617a99ae12', '2027-03-31 07:41:39.193091+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 237, false, 31, '\x2684bb04', '2027-03-31 07:41:39.259544+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 227, false, 12, '\x66ccee6f37825c02', '2027-03-31 07:41:39.259544+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 209, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e13284b404', '2027-03-31 07:41:39.259544+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 44, false, 50, '\x66d0d8617a99323984005048fa451776761a364697f6e636272a9627701a364697f6e63617a9fa264756260732162647562a1646378626683a57e6465626970d2416666356864336167353362663131616563616337603537623130353532353064376036333631643969343436623637663865363561673936326534346363663ea56d726562617303a5716b72201', '2027-03-31 07:41:39.259544+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'Øutbox-50', 3, 1, true, 50, '\x0091a46c617465', '2027-03-31 07:41:39.259544+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 238, false, 31, '\x26c4fb19048042d22fbab0b3d3b031bab437b73951b13c81d3b031bab437b7b948d4b9b03c10b6b039ba52b130ba313441d3b93237b232b96c201831b3301c9a301cb11a3318b1b298303119b39a989c1bb3991c193299b19919191c989b991c9a1ab1989b9b311b98b19c32b299b230b332b332b3b0b21ab33153b7ba36b1323982d1b9b23866f700', '2027-03-31 07:41:39.299933+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 239, false, 31, '\x2604bc04', '2027-03-31 07:41:39.358826+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 228, false, 12, '\x66ccee6f37a25c02', '2027-03-31 07:41:39.358826+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 210, false, 2, '\xe66c80c5ebe9f1bad59ac5d4e15a5c6c86a3cb389a5a5e9b97e132c4b404', '2027-03-31 07:41:39.358826+00');
INSERT INTO public.hostless_journal VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 45, false, 50, '\x66d0d8617a99ba12', '2027-03-31 07:41:39.358826+00');


--
-- Data for Name: hostless_registry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_registry VALUES ('letters/golden', 4, '{"locks": {"v1-4038857340": [{"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}]}, "format": 1, "joined": 1, "members": [{"name": "one", "port": 23939, "group": "v1-4038857340", "number": 1, "peerId": "43a0e3a4-7c2b-52d9-4b44-8cf5f7fd6dc2", "address": "127.3.9.24", "isKnown": true, "process": "29bd46c463096aac3e4d0a1c3a322fc2", "challenged": 0, "isDraining": false}], "version": 4, "foundedMs": 1735689606553}');


--
-- Data for Name: hostless_rooms; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'due', 3, 165, 1735776014544, '{YWRh,Ym8=}', '\x0084a877616b6541744d73cb42794245010d0000ac646561646c696e6541744d73cb42794245010d0000a57374616765a7706c6179696e67a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'code--twc-4eb', 3, 167, 1743465616255, '{YWRh,Ym8=}', '\x0084a877616b6541744d73cb42795eea6137f000ac646561646c696e6541744d73c0a57374616765a7706c6179696e67a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'asleep', 3, 168, 1738281614851, '{YWRh,Ym8=}', '\x0084a877616b6541744d73cb42794b9a87e03000ac646561646c696e6541744d73cb42794b9a87e03000a57374616765a7706c6179696e67a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'closing', 3, 186, 0, '{}', '\x0084a877616b6541744d7300ac646561646c696e6541744d73c0a57374616765a7706c6179696e67a7706c617965727390');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'won', 3, 72, 0, '{YWRh,Ym8=}', '\x0084a877616b6541744d7300ac646561646c696e6541744d73c0a57374616765a46f766572a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'quick--31ja5qbfphe84jr5sep2', 3, 59, 0, '{YWRh,Ym8=}', '\x0084a877616b6541744d7300ac646561646c696e6541744d73c0a57374616765a7706c6179696e67a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'main', 3, 87, 0, '{YWRh,Ym8=}', '\x0084a877616b6541744d7300ac646561646c696e6541744d73c0a57374616765a7706c6179696e67a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');
INSERT INTO public.hostless_rooms VALUES ('letters/golden', 'v1-4038857340', 'late', 3, 44, 0, '{YWRh,Ym8=}', '\x0084a877616b6541744d7300ac646561646c696e6541744d73c0a57374616765a7706c6179696e67a7706c61796572739283a47365617401a46e616d65a3416461a26964a361646183a47365617402a46e616d65a2426fa26964a2626f');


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
-- Name: hostless_rooms hostless_rooms_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_rooms
    ADD CONSTRAINT hostless_rooms_pkey PRIMARY KEY (cluster, shard_group, room);


--
-- Name: hostless_rooms_accounts; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX hostless_rooms_accounts ON public.hostless_rooms USING gin (accounts);


--
-- Name: hostless_rooms_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX hostless_rooms_due ON public.hostless_rooms USING btree (cluster, shard_group, wake_at, room);


--
-- PostgreSQL database dump complete
--


